package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks that this host's clock is synchronised. Serf orders events by Lamport time and does not
 * need that, but comparing logs and validating certificates do.
 *
 * @param runDirectory {@code /run}, where time daemons create files
 */
record ClockCheck(Path runDirectory, Optional<KernelClock> kernel) {
  private static final String CHECK = "clock";
  private static final long MICROS_PER_MILLI = 1_000;

  List<Finding> run() {
    return List.of(kernel.map(ClockCheck::of).orElseGet(this::byDaemonFiles));
  }

  private static Finding of(KernelClock clock) {
    return clock.isSynchronised()
        ? ok(
            CHECK,
            "synchronised, at most %,d ms off".formatted(clock.maxErrorMicros() / MICROS_PER_MILLI))
        : warn(
            CHECK,
            "the kernel reports that the clock is not synchronised",
            "start systemd-timesyncd or chrony; Serf does not depend on the time, but logs and certificates do");
  }

  private Finding byDaemonFiles() {
    if (Files.exists(runDirectory.resolve("systemd/timesync/synchronized"))) {
      return ok(CHECK, "systemd-timesyncd has synchronised the clock");
    }
    if (Files.exists(runDirectory.resolve("chrony"))) {
      return ok(CHECK, "chrony is in use");
    }
    return ok(CHECK, "cannot detect whether the clock is synchronised");
  }
}
