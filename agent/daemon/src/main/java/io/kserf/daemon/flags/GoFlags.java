package io.kserf.daemon.flags;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Parses flags with the syntax and error messages of Go's {@code flag} package, which scripts for
 * Serf rely on. A flag is {@code -name} or {@code --name}, and its value follows {@code =} or is
 * the next argument. A boolean flag takes a value only after {@code =}. Parsing stops at {@code --}
 * or at the first argument that is not a flag.
 */
public final class GoFlags {
  private static final List<String> TRUE = List.of("1", "t", "T", "true", "TRUE", "True");
  private static final List<String> FALSE = List.of("0", "f", "F", "false", "FALSE", "False");

  private final Map<String, Flag> flags = new TreeMap<>();

  /** A flag. The name excludes the dash. */
  public record Flag(
      String name, boolean isToggle, CompletionCandidates candidates, Consumer<String> value) {}

  /** An argument is invalid; the message is Go's. */
  public static final class BadFlagException extends RuntimeException {

    BadFlagException(String message) {
      super(message);
    }
  }

  /**
   * Defines a flag with a value. The consumer is called for each occurrence. It rejects a value by
   * throwing an {@link IllegalArgumentException}, whose message is appended to the error.
   */
  public GoFlags value(String name, Consumer<String> value) {
    return value(name, CompletionCandidates.NOTHING, value);
  }

  /** Defines a flag with values for shell completion. The consumer can also accept other values. */
  public GoFlags value(String name, CompletionCandidates candidates, Consumer<String> value) {
    flags.put(name, new Flag(name, false, candidates, value));
    return this;
  }

  /** Defines a boolean flag. */
  public GoFlags toggle(String name, Consumer<Boolean> value) {
    Consumer<String> text = word -> value.accept(booleanOf(name, word));
    flags.put(name, new Flag(name, true, CompletionCandidates.words("true", "false"), text));
    return this;
  }

  /** Defines a flag that takes a Go duration, such as {@code 1m30s}. */
  public GoFlags duration(String name, Consumer<Duration> value) {
    return value(
        name,
        text -> {
          Duration duration;
          try {
            duration = GoDuration.parse(text);
          } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("parse error", e);
          }
          value.accept(duration);
        });
  }

  /**
   * Parses an integer, such as {@code 16} or {@code 0x10}.
   *
   * @throws IllegalArgumentException with Go's message if the text is not an integer
   */
  public static int number(String text) {
    try {
      return Integer.decode(text);
    } catch (NumberFormatException e) {
      boolean tooLarge = text.matches("[+-]?[0-9]+");
      throw new IllegalArgumentException(tooLarge ? "value out of range" : "parse error", e);
    }
  }

  /** All flags, sorted by name. */
  public List<Flag> all() {
    return List.copyOf(flags.values());
  }

  /**
   * Calls the consumers in the order of the arguments.
   *
   * @return the arguments after the flags
   * @throws BadFlagException if a flag is undefined, or its value is missing or invalid
   */
  public List<String> parse(List<String> words) {
    int next = 0;
    while (next < words.size()) {
      String word = words.get(next);
      if (word.length() < 2 || word.charAt(0) != '-') {
        break;
      }
      next++;
      if (word.equals("--")) {
        break;
      }
      next += apply(word, next < words.size() ? words.subList(next, next + 1) : List.of());
    }
    return words.subList(next, words.size());
  }

  /** Returns how many words of {@code following} were used up: 0 or 1. */
  private int apply(String word, List<String> following) {
    String body = word.substring(word.startsWith("--") ? 2 : 1);
    if (body.isEmpty() || body.startsWith("-") || body.startsWith("=")) {
      throw new BadFlagException("bad flag syntax: " + word);
    }
    int equals = body.indexOf('=');
    String name = equals < 0 ? body : body.substring(0, equals);
    Flag flag = flags.get(name);
    if (flag == null) {
      throw new BadFlagException("flag provided but not defined: -" + name);
    }
    if (equals >= 0 || flag.isToggle()) {
      set(name, flag, equals < 0 ? "true" : body.substring(equals + 1));
      return 0;
    }
    if (following.isEmpty()) {
      throw new BadFlagException("flag needs an argument: -" + name);
    }
    set(name, flag, following.getFirst());
    return 1;
  }

  private static void set(String name, Flag flag, String text) {
    try {
      flag.value().accept(text);
    } catch (IllegalArgumentException e) {
      throw new BadFlagException(
          "invalid value %s for flag -%s: %s".formatted(GoSyntax.text(text), name, e.getMessage()));
    }
  }

  private static boolean booleanOf(String name, String text) {
    if (TRUE.contains(text)) {
      return true;
    }
    if (FALSE.contains(text)) {
      return false;
    }
    throw new BadFlagException(
        "invalid boolean value %s for -%s: parse error".formatted(GoSyntax.text(text), name));
  }
}
