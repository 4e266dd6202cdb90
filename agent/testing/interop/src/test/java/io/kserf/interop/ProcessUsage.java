package io.kserf.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A process's resource usage, read from {@code /proc}.
 *
 * @param cpu the user and system time of all threads, with a resolution of 10 ms
 * @param residentBytes the resident set size (RSS)
 * @param proportionalBytes the proportional set size (PSS), which divides each shared page among
 *     the processes that map it
 */
record ProcessUsage(Duration cpu, long residentBytes, long proportionalBytes) {
  private static final int MILLIS_A_TICK = 10;

  static ProcessUsage of(long pid) {
    Path folder = Path.of("/proc/" + pid);
    try {
      String stat = Files.readString(folder.resolve("stat"));
      // The name may contain spaces. It is followed by the state, ten numbers, and then the times.
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      long ticks = Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
      List<String> memory = Files.readAllLines(folder.resolve("smaps_rollup"));
      return new ProcessUsage(
          Duration.ofMillis(ticks * MILLIS_A_TICK), bytes(memory, "Rss:"), bytes(memory, "Pss:"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long bytes(List<String> memory, String key) {
    String line = memory.stream().filter(l -> l.startsWith(key)).findFirst().orElseThrow();
    return Long.parseLong(line.replaceAll("\\D", "")) * 1024;
  }
}
