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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what an agent sends to syslog, with {@code /dev} replaced by a test directory. */
@Tag("full")
class SyslogIT {
  private static final String DAEMON =
      """
      import socket, sys
      log = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
      log.bind(sys.argv[1])
      print("ready", flush=True)
      while True:
        print(log.recv(65535).decode().rstrip("\\n"), flush=True)
      """;

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private Path socket;
  private Path received;

  @BeforeEach
  void name() {
    socket = cluster.file("socket");
    received = cluster.file("received");
  }

  /** A prefix that runs a program with the test's socket at {@code /dev/log}. */
  private List<String> withOurDaemon() {
    String mounts =
        """
        set -e
        mount -t tmpfs none /mnt
        for device in null zero random urandom; do
          touch /mnt/$device
          mount --bind /dev/$device /mnt/$device
        done
        ln -s '%s' /mnt/log
        mount --rbind /mnt /dev
        exec "$@"
        """
            .formatted(socket);
    var whyNot = new StringBuilder();
    for (String unshare : List.of("-m", "-rm")) {
      var words = List.of("unshare", unshare, "sh", "-c", mounts, "sh");
      var result = CommandRun.run(DEADLINE, with(words, "true"));
      if (result.exitCode() == 0) {
        return words;
      }
      whyNot.append("%n  unshare %s: %s".formatted(unshare, result.output().strip()));
    }
    throw MissingPrerequisite.skipOrFail(
        "the tests with mount namespaces: install util-linux, and run the tests as root or allow"
            + " unprivileged user namespaces; tried"
            + whyNot);
  }

  private static List<String> with(List<String> words, String... more) {
    var all = new ArrayList<>(words);
    all.addAll(List.of(more));
    return all;
  }

  private BackgroundProcess daemon() {
    if (CommandRun.run(DEADLINE, List.of("sh", "-c", "command -v python3")).exitCode() != 0) {
      throw MissingPrerequisite.skipOrFail(
          "the tests with syslog (install python3, which receives the messages)");
    }
    var daemon =
        new BackgroundProcess(List.of("python3", "-c", DAEMON, socket.toString()), received);
    await("the daemon").atMost(DEADLINE).until(() -> lines().contains("ready"));
    return daemon;
  }

  private List<String> lines() {
    return BackgroundProcess.lines(received);
  }

  /**
   * The expected lines come from serf 0.11. serf itself does not run here, because its 20 ms
   * timeout for the connection and for each line fails on a busy machine.
   */
  @Test
  void linesHaveTheirFacilityAndSeverityAndSerfsTag() throws IOException {
    Path config = cluster.file("syslog.json");
    Files.writeString(config, "{\"syslog_facility\": \"Daemon\"}");
    HostAddress hostAddress = cluster.nextAddress(withOurDaemon());
    try (BackgroundProcess daemon = daemon()) {
      assertThat(daemon.isRunning()).isTrue();
      AgentPeer agent =
          cluster.agent("agent", hostAddress, Binary.KSERF, "-syslog", "-config-file=" + config);
      agent.userEvent("deploy", "v1");
      await("the event").atMost(DEADLINE).until(() -> !agent.userEvents().isEmpty());
      // A stopping agent waits only one second for a slow daemon.
      await("the lines so far")
          .atMost(DEADLINE)
          .pollDelay(Duration.ZERO)
          .until(() -> lines().stream().anyMatch(line -> line.contains("event send: deploy")));
      assertThat(agent.signal("TERM")).isEqualTo(1);
      String start = "<%d>[A-Z][a-z]{2} [ 0-9]{2} [0-9:]{8} serf\\[" + agent.pid() + "]: ";
      await("the last line")
          .atMost(DEADLINE)
          .untilAsserted(
              () ->
                  assertThat(lines()).anyMatch(line -> line.endsWith("agent: shutdown complete")));
      for (String line :
          List.of(
              start.formatted(29) + "agent: Serf agent starting",
              start.formatted(29) + "serf: EventMemberJoin: agent 127[.].*",
              start.formatted(30) + "agent: Requesting user event send: deploy.*",
              start.formatted(28) + "serf: Shutdown without a Leave",
              start.formatted(29) + "agent: shutdown complete")) {
        assertThat(lines()).anyMatch(text -> text.matches(line));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SERF", "KSERF"})
  void withoutADaemonTheAgentDoesNotStart(Binary kind) {
    var words = withOurDaemon();
    var result =
        CommandRun.run(
            DEADLINE, with(words, kind.orSkip().toString(), "agent", "-syslog", "-bind=127.0.0.1"));
    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.output()).startsWith("==> Syslog setup failed: Unix syslog delivery error");
  }
}
