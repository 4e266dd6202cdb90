package io.kserf.daemon.flags;

import java.util.List;

/**
 * The values that shell completion offers for a flag or an argument.
 *
 * @param words the values for {@link Kind#WORDS}; only letters, digits and dashes, so that no shell
 *     needs quoting
 */
public record CompletionCandidates(Kind kind, List<String> words) {
  /** Where the words come from. */
  public enum Kind {
    /** No suggestions. */
    NOTHING,
    WORDS,
    MEMBERS,
    FILES,
    DIRECTORIES
  }

  public static final CompletionCandidates NOTHING =
      new CompletionCandidates(Kind.NOTHING, List.of());
  public static final CompletionCandidates FILES = new CompletionCandidates(Kind.FILES, List.of());
  public static final CompletionCandidates DIRECTORIES =
      new CompletionCandidates(Kind.DIRECTORIES, List.of());

  public static final CompletionCandidates LOG_LEVELS =
      words("TRACE", "DEBUG", "INFO", "WARN", "ERR");

  /** Names of members, as the agent lists them. */
  public static final CompletionCandidates MEMBERS =
      new CompletionCandidates(Kind.MEMBERS, List.of());

  public static CompletionCandidates words(String... words) {
    return new CompletionCandidates(Kind.WORDS, List.of(words));
  }
}
