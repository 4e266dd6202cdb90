package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Whether this host's clock is synchronised. Serf needs none: its order is by Lamport times. But
 * logs are compared by time, and certificates have dates.
 */
final class ClockCheck implements Check {
  private static final String CHECK = "clock";
  private static final long MICROS_PER_MILLI = 1_000;

  private final Path run;
  private final Supplier<Optional<KernelClock>> kernel;

  /**
   * @param run the folder {@code /run}, where time daemons create files
   */
  ClockCheck(Path run, Supplier<Optional<KernelClock>> kernel) {
    this.run = run;
    this.kernel = kernel;
  }

  @Override
  public String subject() {
    return "the clock";
  }

  @Override
  public List<Finding> run() {
    return List.of(kernel.get().map(ClockCheck::of).orElseGet(this::byDaemonFiles));
  }

  private static Finding of(KernelClock clock) {
    return clock.isSynchronised()
        ? ok(
            CHECK,
            "synchronised, at most %,d ms off".formatted(clock.maxErrorMicros() / MICROS_PER_MILLI))
        : warn(
            CHECK,
            "the kernel says that it is not synchronised",
            "start systemd-timesyncd or chrony on the host; Serf needs no clock, but logs and certificates do");
  }

  private Finding byDaemonFiles() {
    if (Files.exists(run.resolve("systemd/timesync/synchronized"))) {
      return ok(CHECK, "systemd-timesyncd has synchronised it");
    }
    if (Files.exists(run.resolve("chrony"))) {
      return ok(CHECK, "chrony is there");
    }
    return ok(CHECK, "cannot detect from here whether it is synchronised");
  }
}
