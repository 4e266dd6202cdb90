package io.kserf.reloader;

import io.kserf.rpc.protocol.ReloadRpc.Target;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds and signals the processes of containers. A process belongs to a container if its control
 * group names both the pod's UID and the container's ID. The files are described in proc(5).
 * Thread-safe.
 */
final class ContainerProcesses {
  /** These numbers are the same on amd64 and arm64. */
  private static final Map<String, Integer> SIGNALS =
      Map.of("SIGHUP", 1, "SIGUSR1", 10, "SIGUSR2", 12);

  /** The kernel cuts the name of a process to this length. */
  private static final int NAME_LENGTH = 15;

  // The positions in /proc/PID/stat, counted from the first field after the name.
  private static final int STATE = 0;
  private static final int PARENT = 1;
  private static final int START_TIME = 19;

  private static final Pattern SIGNAL_MASK = Pattern.compile("\nSig(?:Cgt|Blk):\t(\\p{XDigit}+)");

  private final Path proc;

  /**
   * @param startTime in clock ticks since the boot
   */
  record ProcessInfo(int pid, int parent, String name, long startTime) {}

  ContainerProcesses(Path proc) {
    this.proc = proc;
  }

  /**
   * Returns the oldest matching process that no other matching process has started. That is a
   * server's master process, and neither a worker nor a command of {@code kubectl exec}.
   *
   * @param program empty to match any process
   * @throws IOException if there is no such process
   */
  ProcessInfo find(Target target, String program) throws IOException {
    var name = program.substring(0, Math.min(program.length(), NAME_LENGTH));
    var matching = new HashMap<Integer, ProcessInfo>();
    var groups = controlGroupsOf(target);
    try (var directories = Files.newDirectoryStream(proc, "[0-9]*")) {
      for (var directory : directories) {
        int pid = Integer.parseInt(directory.getFileName().toString());
        if (isIn(groups, pid)
            && describe(pid).orElse(null) instanceof ProcessInfo process
            && (name.isEmpty() || name.equals(process.name()))) {
          matching.put(pid, process);
        }
      }
    }
    return matching.values().stream()
        .filter(process -> !matching.containsKey(process.parent()))
        .min(Comparator.comparingLong(ProcessInfo::startTime))
        .orElseThrow(
            () ->
                new IOException(
                    "no process of the pod matches spec.reload.signal: check its container and program"));
  }

  /**
   * Sends a signal. The process is checked after its descriptor has been opened. So if its ID is
   * reused at any moment, either the check fails, or the descriptor refers to a process that has
   * exited.
   *
   * @throws IOException if the signal was not sent
   */
  void signal(Target target, ProcessInfo process, String signal) throws IOException {
    if (!(SIGNALS.get(signal) instanceof Integer number)) {
      throw new IOException("the reloader does not support the signal " + signal);
    }
    try (var descriptor = new PidFd(process.pid())) {
      if (!isIn(controlGroupsOf(target), process.pid()) || !isAlive(process)) {
        throw new IOException("the process has exited before the signal");
      }
      if (!handles(process.pid(), number)) {
        throw new IOException(
            "process %s does not handle %s, and would exit or ignore it: check spec.reload.signal.name, or name the server in spec.reload.signal.program"
                .formatted(process.name(), signal));
      }
      descriptor.sendSignal(number);
    }
  }

  boolean isAlive(ProcessInfo process) {
    return describe(process.pid())
        .filter(now -> now.startTime() == process.startTime())
        .isPresent();
  }

  /**
   * With the cgroupfs driver, a group is {@code podUID/ID}. With systemd, it is {@code
   * kubepods-QOS-podUID.slice/RUNTIME-ID.scope}, and the UID has underscores. CRI-O's monitor
   * process has a similar group, which must not match.
   */
  private static Pattern controlGroupsOf(Target target) {
    var ids =
        target.containers().stream()
            .map(container -> Pattern.quote(container.id()))
            .collect(Collectors.joining("|"));
    return Pattern.compile(
        "(?m)[-/]pod(%s|%s)(\\.slice)?[/:]((cri-containerd|crio|docker)[-:])?(?=\\w)(%s)(\\.scope)?(/|$)"
            .formatted(
                Pattern.quote(target.podUid()),
                Pattern.quote(target.podUid().replace('-', '_')),
                ids));
  }

  private boolean isIn(Pattern groups, int pid) {
    return groups.matcher(read(proc.resolve(pid + "/cgroup"))).find();
  }

  /** Returns nothing for a process that has exited. */
  private Optional<ProcessInfo> describe(int pid) {
    var stat = read(proc.resolve(pid + "/stat"));
    int endOfName = stat.lastIndexOf(')');
    if (endOfName < 0) {
      return Optional.empty();
    }
    var fields = stat.substring(endOfName + 2).split(" ", -1);
    if (fields[STATE].equals("Z")) {
      return Optional.empty();
    }
    return Optional.of(
        new ProcessInfo(
            pid,
            Integer.parseInt(fields[PARENT]),
            stat.substring(stat.indexOf('(') + 1, endOfName),
            Long.parseLong(fields[START_TIME])));
  }

  /**
   * A process handles a signal if it catches it, or if a thread blocks it so that it can be read. A
   * single thread in {@code sigwait}, as in tini, shows neither, so the user has to name the
   * server.
   */
  private boolean handles(int pid, int signal) throws IOException {
    try (var threads = Files.newDirectoryStream(proc.resolve(pid + "/task"))) {
      for (var thread : threads) {
        var masks = SIGNAL_MASK.matcher(read(thread.resolve("status")));
        while (masks.find()) {
          if (new BigInteger(masks.group(1), 16).testBit(signal - 1)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /**
   * Returns an empty string if the process has exited. A process can have any bytes in its name.
   */
  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
