package io.kserf.cli.members;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarises a Consul or Nomad member from its tags, such as {@code Consul server, dc1, 1.19.2}.
 */
final class MemberDescription {
  private MemberDescription() {}

  /** Returns nothing for a member that runs neither Consul nor Nomad. */
  static Optional<String> of(Map<String, String> tags) {
    if (!tags.containsKey("build") || !tags.containsKey("dc")) {
      return Optional.empty();
    }
    return switch (tags.getOrDefault("role", "")) {
      case "consul" -> Optional.of(text("Consul server", tags, "dc", "segment"));
      case "node" -> Optional.of(text("Consul client", tags, "dc", "segment"));
      case "nomad" -> Optional.of(text("Nomad server", tags, "region", "dc"));
      default -> Optional.empty();
    };
  }

  private static String text(String what, Map<String, String> tags, String... places) {
    Stream<String> where = Stream.of(places).map(place -> tags.getOrDefault(place, ""));
    // The version may be followed by a commit, as in 1.19.2:048f1936.
    String version = tags.getOrDefault("build", "").replaceFirst(":.*", "");
    return Stream.of(Stream.of(what), where, Stream.of(version))
        .flatMap(words -> words)
        .filter(word -> !word.isEmpty())
        .collect(Collectors.joining(", "));
  }
}
