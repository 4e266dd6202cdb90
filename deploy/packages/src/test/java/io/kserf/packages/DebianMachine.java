package io.kserf.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.MissingPrerequisite;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;

/**
 * A running, freshly installed Debian with Kserf's package file in its root directory. systemd is
 * PID 1 of its namespaces, and its network reaches only its neighbours.
 */
final class DebianMachine implements AutoCloseable {
  /**
   * Starts systemd in the root directory $1, as host $2 with the address $3. The caller's network
   * namespace holds the bridge that connects the machines.
   */
  private static final String BOOT =
      """
      if ! ip link show switch >/dev/null 2>&1; then
        ip link add switch type bridge
        ip link set switch up
      fi
      exec 9</proc/self/ns/net
      cd "$1"
      mount --bind . .
      cd "$1"
      mount -t cgroup2 none sys
      mkdir "sys/kserf-$$"
      echo $$ > "sys/kserf-$$/cgroup.procs"
      unshare --mount --pid --net --cgroup --uts --ipc --fork sh -euc '
        hostname "$1"
        mount -t proc none proc
        mount -t sysfs none sys
        mount -t cgroup2 none sys/fs/cgroup
        mount -t tmpfs none run
        mount -t tmpfs none dev
        for device in null zero full random urandom tty; do
          touch "dev/$device"
          mount --bind "/dev/$device" "dev/$device"
        done
        mkdir dev/pts dev/shm
        mount -t devpts -o newinstance,ptmxmode=0666 none dev/pts
        ln -s pts/ptmx dev/ptmx
        ip link set lo up
        ip link add eth0 type veth peer name eth1
        ip address add "$2/24" dev eth0
        ip link set eth0 up
        ip link set eth1 netns /proc/self/fd/9 name "$1"
        nsenter --net=/proc/self/fd/9 ip link set "$1" master switch up
        exec 9<&-
        mkdir -p before
        pivot_root . before
        umount -l before
        exec env -i container=lxc PATH=/usr/sbin:/usr/bin:/sbin:/bin /lib/systemd/systemd' sh "$2" "$3" || true
      echo $$ > sys/cgroup.procs
      find "sys/kserf-$$" -depth -type d -exec rmdir {} +
      """;

  /** Installs packages offline. Their dependencies are present, but not registered with dpkg. */
  private static final String APT =
      """
      #!/bin/sh
      [ "$1" = install ] && [ "$#" = 2 ] || exit 2
      case $2 in
        *.deb) exec dpkg --install --force-depends "$2" ;;
        *) exec dpkg --install --force-depends /var/cache/apt/archives/"$2"*.deb ;;
      esac
      """;

  private static final String SUDO = "#!/bin/sh\nexec \"$@\"\n";

  private static final Path TARGET = Repository.path("deploy/packages/target");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Path root;
  private final List<String> bootCommand;
  private final List<DebianMachine> neighbours = new ArrayList<>();
  private Process boot;

  private DebianMachine(Path root, List<String> bootCommand) throws IOException {
    this.root = root;
    this.bootCommand = bootCommand;
    boot = boot();
  }

  /** Starts the first machine of a network. */
  static DebianMachine start(String name, String address) throws IOException, InterruptedException {
    if (!"root".equals(System.getProperty("user.name"))) {
      throw MissingPrerequisite.skipOrFail("only root can start systemd: run the tests as root");
    }
    DebianMachine machine = install(name, address, List.of("unshare", "--net"));
    machine.awaitStart();
    return machine;
  }

  /** Starts another machine on this machine's network. It stops when this machine stops. */
  DebianMachine startNeighbour(String name, String address)
      throws IOException, InterruptedException {
    List<String> network = List.of("nsenter", "--net", "--target", "" + boot.pid());
    DebianMachine machine = install(name, address, network);
    neighbours.add(machine);
    machine.awaitStart();
    return machine;
  }

  private static DebianMachine install(String name, String address, List<String> network)
      throws IOException, InterruptedException {
    Path root = TARGET.resolve(name);
    run("rm", "-rf", root.toString());
    run("cp", "-a", FetchedBinary.NEW_DEBIAN.orSkip().toString(), root.toString());
    // Create the files that Debian's installer would have written.
    Path users = root.resolve("usr/share/base-passwd");
    Files.copy(users.resolve("passwd.master"), root.resolve("etc/passwd"));
    Files.copy(users.resolve("group.master"), root.resolve("etc/group"));
    Files.createSymbolicLink(root.resolve("usr/bin/awk"), Path.of("mawk"));
    Files.createFile(root.resolve("etc/machine-id"));
    Files.createFile(root.resolve("var/lib/dpkg/status"));
    writeProgram(root.resolve("usr/sbin/apt"), APT);
    writeProgram(root.resolve("usr/sbin/sudo"), SUDO);
    Path kserf = packageFile();
    Files.copy(kserf, root.resolve(kserf.getFileName().toString()));
    var command = new ArrayList<>(network);
    command.addAll(List.of("unshare", "--mount", "--propagation", "private", "sh", "-euc", BOOT));
    command.addAll(List.of("sh", root.toString(), name, address));
    return new DebianMachine(root, command);
  }

  private static void writeProgram(Path file, String script) throws IOException {
    Files.writeString(file, script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static Path packageFile() throws IOException {
    try (var files = Files.newDirectoryStream(TARGET, "kserf_*.deb")) {
      return files.iterator().next();
    }
  }

  private Process boot() throws IOException {
    return new ProcessBuilder(bootCommand)
        .redirectErrorStream(true)
        .redirectOutput(log().toFile())
        .start();
  }

  private Path log() {
    return root.resolveSibling(root.getFileName() + ".log");
  }

  private void awaitStart() {
    Awaitility.await("systemd: see " + log())
        .atMost(TIMEOUT)
        .until(() -> exec("systemctl is-active multi-user.target").exitCode() == 0);
  }

  /** Stops the machine immediately, without sending any packet. */
  void cutPower() throws IOException, InterruptedException {
    String port = root.getFileName().toString();
    execute(List.of("nsenter", "--net", "--target", "" + boot.pid(), "ip", "link", "del", port));
    systemd().ifPresent(ProcessHandle::destroyForcibly);
    boot.waitFor();
  }

  /** Starts the machine again with its existing files. */
  void turnOn() throws IOException {
    boot = boot();
    awaitStart();
  }

  Path root() {
    return root;
  }

  /** Runs a shell script that must succeed, and returns its stdout and stderr. */
  String run(String script) throws IOException, InterruptedException {
    Result result = exec(script);
    if (result.exitCode() != 0) {
      String journal = exec("journalctl --no-pager --lines=50").output();
      throw new AssertionError("%s: %s%n%s".formatted(script, result.output(), journal));
    }
    return result.output();
  }

  /** Runs a shell script in the root directory. */
  Result exec(String script) throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of("nsenter", "--all", "--target"));
    command.add(Long.toString(systemd().map(ProcessHandle::pid).orElse(0L)));
    command.addAll(List.of("env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C.UTF-8"));
    command.addAll(List.of("timeout", "60", "sh", "-euc", "cd /; " + script));
    return execute(command);
  }

  /** systemd is the child of {@code unshare}, which is the child of the shell. */
  private Optional<ProcessHandle> systemd() {
    return boot.children().flatMap(ProcessHandle::children).findFirst();
  }

  private static void run(String... command) throws IOException, InterruptedException {
    Result result = execute(List.of(command));
    assertThat(result.exitCode()).as("%s: %s", List.of(command), result.output()).isZero();
  }

  private static Result execute(List<String> command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  /** A script's exit code and output. */
  record Result(int exitCode, String output) {}

  @Override
  public void close() throws IOException, InterruptedException {
    for (DebianMachine neighbour : neighbours) {
      neighbour.cutPower();
    }
    cutPower();
  }
}
