package io.kserf.cli.ui;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.cli.ui.ClusterState.SerfClusterView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * Two SerfClusters with their policies and healings, as the operator writes them. The first one
 * belongs to {@link SimulatedMembers}. The data comes from {@code kubernetes.json}.
 */
final class SimulatedKubernetes {
  /** The current time from the file's point of view. */
  private static final Instant WRITTEN = Instant.parse("2026-05-04T10:15:00Z");

  private static final Pattern TIME = Pattern.compile("2026-05-04T[0-9:]+Z");

  private SimulatedKubernetes() {}

  /** Returns the file with its timestamps shifted to the present. */
  static String json() {
    Duration age = Duration.between(WRITTEN, Instant.now());
    try (var in = SimulatedKubernetes.class.getResourceAsStream("kubernetes.json")) {
      return TIME.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
          .replaceAll(time -> Instant.parse(time.group()).plus(age).toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static SerfClusterView view(String json) {
    try {
      return new ObjectMapper().readValue(json, SerfClusterView.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
