package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Keeps all CPUs awake with idle-priority loops. An idle agent spends most of its CPU time on
 * waking up, which costs more the deeper a CPU sleeps. Without these loops, a member would appear
 * to use more CPU in a cluster whose other members use less.
 */
final class WakefulProcessors implements AutoCloseable {
  private static final List<String> LOOP =
      List.of("chrt", "--idle", "0", "sh", "-c", "while :; do :; done");

  private final List<BackgroundProcess> loops =
      IntStream.range(0, Runtime.getRuntime().availableProcessors())
          .mapToObj(any -> new BackgroundProcess(LOOP, Path.of("/dev/null")))
          .toList();

  @Override
  public void close() {
    assertThat(loops)
        .as("'%s' still runs", String.join(" ", LOOP))
        .allMatch(BackgroundProcess::isRunning);
    loops.forEach(BackgroundProcess::close);
  }
}
