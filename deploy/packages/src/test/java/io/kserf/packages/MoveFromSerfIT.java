package io.kserf.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.FetchedBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Moves a cluster of HashiCorp's serf to Kserf, with the commands of docs/guides/replace-serf.md.
 */
class MoveFromSerfIT {
  /** The agent can find its cluster only through the snapshot. */
  private static final String CONFIGURATION =
      """
      {"tags": {"role": "db"}, "keyring_file": "/etc/serf/keys",
       "snapshot_path": "/etc/serf/snapshot", "rejoin_after_leave": true}
      """;

  private static final String KEYS = "[\"JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=\"]";

  private final List<DebianMachine> machines = new ArrayList<>();

  @BeforeEach
  void startAClusterOfSerf() throws Exception {
    machines.add(DebianMachine.start("db1", "10.0.0.1"));
    machines.add(machines.getFirst().startNeighbour("db2", "10.0.0.2"));
    machines.add(machines.getFirst().startNeighbour("db3", "10.0.0.3"));
    for (DebianMachine machine : machines) {
      Path root = machine.root();
      Files.copy(FetchedBinary.SERF.orSkip(), root.resolve("usr/bin/serf"));
      Files.createDirectories(root.resolve("etc/serf"));
      Files.writeString(root.resolve("etc/serf/agent.json"), CONFIGURATION);
      Files.writeString(root.resolve("etc/serf/keys"), KEYS);
      Files.writeString(root.resolve("etc/systemd/system/serf.service"), DebianPackageIT.SERF_UNIT);
      machine.run("systemctl daemon-reload && systemctl start serf");
      Awaitility.await("serf").until(() -> machine.exec("serf join 10.0.0.1").exitCode() == 0);
    }
    awaitAllAlive();
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    machines.getFirst().close();
  }

  @Test
  void noMemberFailsWhileTheAgentsAreReplacedOneAfterTheOther() throws Exception {
    String commands =
        GuideCommands.of("guides/replace-serf.md").stream()
            .filter(script -> script.contains("sudo kserf-replace-serf"))
            .findFirst()
            .orElseThrow();
    for (DebianMachine machine : machines) {
      machine.run(commands);
      awaitAllAlive();
    }

    for (DebianMachine machine : machines) {
      assertThat(machine.run("kserf info")).contains("encrypted = true");
      assertThat(machine.run("journalctl --unit=serf"))
          .contains("EventMemberLeave")
          .doesNotContain("EventMemberFailed");
    }
  }

  private void awaitAllAlive() {
    for (DebianMachine machine : machines) {
      Awaitility.await("members")
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(machine.run("serf members").lines().sorted().toList())
                      .satisfiesExactly(
                          db1 -> assertThat(db1).matches("db1 +10.0.0.1:7946 +alive .*role=db.*"),
                          db2 -> assertThat(db2).matches("db2 +10.0.0.2:7946 +alive .*role=db.*"),
                          db3 -> assertThat(db3).matches("db3 +10.0.0.3:7946 +alive .*role=db.*")));
    }
  }
}
