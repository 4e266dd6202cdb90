package io.kserf.interop;

import static io.kserf.binaries.Patience.DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.MissingPrerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A network namespace with its own interfaces, addresses and routes. It exists until it is closed
 * and its last process has exited.
 */
public final class Namespace implements AutoCloseable {
  private static final List<String> AS_ROOT = List.of("unshare", "-n");
  private static final List<String> AS_USER = List.of("unshare", "-rn");

  private final BackgroundProcess holder;
  private final List<String> commandPrefix;

  private Namespace(BackgroundProcess holder, List<String> commandPrefix) {
    this.holder = holder;
    this.commandPrefix = commandPrefix;
  }

  /** Creates a namespace. If this machine does not allow that, skips or fails the calling test. */
  public static Namespace create() {
    var whyNot = new StringBuilder();
    for (List<String> unshare : List.of(AS_ROOT, AS_USER)) {
      String needed = "command -v nsenter && ip link add type bridge && ip link add type veth";
      String probe = "%s sh -c '%s'".formatted(String.join(" ", unshare), needed);
      var result = CommandRun.run(DEADLINE, List.of("sh", "-c", probe));
      if (result.exitCode() == 0) {
        List<String> nsenter =
            unshare.equals(AS_ROOT)
                ? List.of("nsenter", "-n")
                : List.of("nsenter", "-n", "-U", "--preserve-credentials");
        return hold(unshare, nsenter);
      }
      whyNot.append("%n  %s: %s".formatted(String.join(" ", unshare), result.output().strip()));
    }
    throw MissingPrerequisite.skipOrFail(
        "the tests with network namespaces: install util-linux and iproute2, and run the"
            + " tests as root or allow unprivileged user namespaces; tried"
            + whyNot);
  }

  /** Creates another namespace, which can be connected to this namespace with veth pairs. */
  Namespace another() {
    return hold(
        with(commandPrefix, "unshare", "-n"), commandPrefix.subList(0, commandPrefix.size() - 2));
  }

  private static Namespace hold(List<String> unshare, List<String> nsenter) {
    var holder = new BackgroundProcess(with(unshare, "sleep", "infinity"), Path.of("/dev/null"));
    // The process stays in its original namespace until it executes sleep.
    await("a namespace")
        .atMost(DEADLINE)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> isSleep(holder.pid()));
    return new Namespace(holder, with(nsenter, "-t", String.valueOf(holder.pid())));
  }

  private static boolean isSleep(long pid) throws IOException {
    return Files.readString(Path.of("/proc/" + pid + "/comm")).strip().equals("sleep");
  }

  private static List<String> with(List<String> words, String... more) {
    var all = new ArrayList<>(words);
    all.addAll(List.of(more));
    return all;
  }

  long pid() {
    return holder.pid();
  }

  /** A prefix that runs a command in the namespace. */
  List<String> commandPrefix() {
    return commandPrefix;
  }

  /** Runs a shell script, which must succeed. Returns what it printed. */
  public String run(String script) {
    var result = CommandRun.run(DEADLINE, with(commandPrefix, "sh", "-e", "-c", script));
    assertThat(result.exitCode()).as("%s%n%s", script, result.output()).isZero();
    return result.out();
  }

  @Override
  public void close() {
    holder.close();
  }
}
