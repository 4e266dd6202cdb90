package io.kserf.operator.common.util;

import java.util.Collection;
import java.util.stream.Collectors;

/** Abbreviates lists in messages, which must stay short in a cluster of thousands. */
public final class Listing {
  private Listing() {}

  /** Joins the first texts and counts the rest, as in {@code a, b and 3 more}. */
  public static String ofFirst(int limit, Collection<String> texts, String separator) {
    var listed = texts.stream().limit(limit).collect(Collectors.joining(separator));
    return texts.size() <= limit ? listed : listed + " and %d more".formatted(texts.size() - limit);
  }
}
