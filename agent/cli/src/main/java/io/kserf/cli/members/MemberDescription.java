package io.kserf.cli.members;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a member of Consul or Nomad is, by the tags that these programs give their members: {@code
 * Consul server, dc1, 1.19.2}.
 */
final class MemberDescription {
  private MemberDescription() {}

  /** Empty for other members. */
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
    // A commit may follow the version: 1.19.2:048f1936
    String version = tags.getOrDefault("build", "").replaceFirst(":.*", "");
    return Stream.of(Stream.of(what), where, Stream.of(version))
        .flatMap(words -> words)
        .filter(word -> !word.isEmpty())
        .collect(Collectors.joining(", "));
  }
}
