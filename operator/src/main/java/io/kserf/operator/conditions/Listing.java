package io.kserf.operator.conditions;

import java.util.Collection;
import java.util.stream.Collectors;

/** Lists in messages, which have to stay short in a cluster of thousands. */
public final class Listing {
  private Listing() {}

  /** Such as {@code a, b and 3 more}, for a limit of two and five texts. */
  public static String ofFirst(int limit, Collection<String> texts, String separator) {
    var listed = texts.stream().limit(limit).collect(Collectors.joining(separator));
    return texts.size() <= limit ? listed : listed + " and %d more".formatted(texts.size() - limit);
  }
}
