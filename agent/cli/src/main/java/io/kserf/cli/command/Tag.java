package io.kserf.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses {@code key=value} arguments. The value may itself contain {@code =}. */
public final class Tag {
  private Tag() {}

  public static Map<String, String> parseAll(List<String> words) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (String word : words) {
      int equals = word.indexOf('=');
      if (equals <= 0) {
        throw new CommandException("Error: Invalid tag: '" + word + "'");
      }
      tags.put(word.substring(0, equals), word.substring(equals + 1));
    }
    return tags;
  }
}
