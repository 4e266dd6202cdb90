package io.kserf.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.FetchedBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the Debian package on freshly installed machines. */
class DebianPackageIT {
  /** Resembles the unit of Debian's serf package. */
  static final String SERF_UNIT =
      """
      [Service]
      ExecStart=/usr/bin/serf agent -config-dir=/etc/serf/ -tag "rack=a \\"1\\""
      KillSignal=SIGINT
      Restart=always
      """;

  private static final String SERF_CONFIGURATION =
      """
      {"node_name": "old-name", "keyring_file": "/etc/serf/keys", "snapshot_path": "/etc/serf/snapshot"}
      """;

  private static final String INSTALL = "apt install ./kserf_*.deb";

  private DebianMachine machine;
  private Path root;

  @BeforeEach
  void start() throws IOException, InterruptedException {
    machine = DebianMachine.start("debian", "10.77.0.1");
    root = machine.root();
    Files.copy(FetchedBinary.SERF.orSkip(), root.resolve("usr/bin/serf"));
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    machine.close();
  }

  @Test
  void theAgentRunsAfterTheInstallationAndJoinsHashicorpsSerf() throws Exception {
    machine.run("systemd-run serf agent -node=peer -bind=10.77.0.1:7947 -rpc-addr=127.0.0.1:7374");

    machine.run(INSTALL);

    assertThat(machine.run("kserf join 10.77.0.1:7947")).contains("joined");
    assertThat(machine.run("kserf members"))
        .containsPattern("debian +10.77.0.1:7946 +alive")
        .containsPattern("peer +10.77.0.1:7947 +alive");
    machine.run("systemctl restart kserf");
    Awaitility.await("it joins again")
        .until(() -> machine.run("kserf members").contains("10.77.0.1:7947"));
    assertThat(machine.run("stat -c %U /proc/" + process("kserf"))).isEqualTo("kserf\n");
  }

  @Test
  void aMaskedServiceIsNotStarted() throws Exception {
    machine.run("systemctl mask kserf");

    assertThat(machine.run(INSTALL)).doesNotContain("has not started");

    assertThat(process("kserf")).isEqualTo("0");
    machine.run("systemctl unmask kserf && systemctl enable --now kserf && kserf members");
  }

  @Test
  void systemdFindsNothingWrongWithTheUnit() throws Exception {
    machine.run(INSTALL);

    assertThat(machine.run("systemd-analyze verify --man=no kserf.service")).isEmpty();
    // The exposure score ranges from 0 (safest) to 100.
    machine.run("systemd-analyze security --no-pager --threshold=11 kserf.service");
  }

  @Test
  void theProgramNeedsNoNewerLibcThanThePackageAsksFor() throws Exception {
    machine.run(INSTALL);

    String needed = machine.run("grep -raoh 'GLIBC_2\\.[0-9]*' /opt/kserf | sort -V | tail -1");
    String asked = machine.run("dpkg-query --show --showformat='${Depends}' kserf");

    assertThat(minorVersion(needed)).isLessThanOrEqualTo(minorVersion(asked));
  }

  /** Extracts the minor version: 34 from a text that contains 2.34. */
  private static int minorVersion(String text) {
    return Integer.parseInt(text.replaceFirst("(?s).*?2\\.(\\d+).*", "$1"));
  }

  @Test
  void removalLeavesOnlyConfigurationAndStateAndPurgingNothing() throws Exception {
    String files =
        "find / -xdev -name '*kserf*' ! -path '/kserf*' ! -path '/root/*' ! -path '/var/lib/dpkg/*'";
    machine.run(INSTALL);

    machine.run("dpkg --remove kserf");
    assertThat(machine.run(files).lines())
        .containsExactlyInAnyOrder(
            "/etc/kserf",
            "/etc/systemd/system/multi-user.target.wants/kserf.service",
            "/var/lib/kserf");

    machine.run("dpkg --purge kserf");
    assertThat(machine.run(files)).isEmpty();
  }

  @Test
  void replacesHashicorpsSerfWhenToldToAndPutsItBackWhenRemoved() throws Exception {
    startSerf();
    String serf = process("serf");

    assertThat(machine.run(INSTALL)).contains("kserf: port 7946 is in use");
    assertThat(process("serf")).isEqualTo(serf);

    machine.run("kserf-replace-serf");
    assertThat(machine.run("kserf members")).containsPattern("old-name .* alive +rack=a \"1\"");
    assertThat(machine.run("kserf info")).contains("encrypted = true");
    assertThat(machine.run("readlink /proc/" + process("serf") + "/exe")).contains("kserf");

    machine.run("dpkg --remove kserf");
    awaitSerf();
    assertThat(machine.run("serf members")).containsPattern("old-name .* alive +rack=a \"1\"");
  }

  @Test
  void serfKeepsRunningIfKserfCannotReadItsFiles() throws Exception {
    startSerf();
    String serf = process("serf");
    machine.run(INSTALL);

    machine.run("rm /etc/serf/keys");
    assertRefused("stat /etc/serf/keys: no such file or directory");
    Files.writeString(root.resolve("etc/serf/more.json"), "{\"tags\": 1}");
    assertRefused("/etc/serf/more.json");

    assertThat(process("serf")).isEqualTo(serf);
  }

  private void startSerf() throws IOException, InterruptedException {
    Files.createDirectories(root.resolve("etc/serf"));
    Files.writeString(root.resolve("etc/systemd/system/serf.service"), SERF_UNIT);
    Files.writeString(root.resolve("etc/serf/agent.json"), SERF_CONFIGURATION);
    machine.run("printf '[\"%s\"]' $(serf keygen) > /etc/serf/keys");
    machine.run("systemctl daemon-reload && systemctl start serf");
    awaitSerf();
  }

  private void awaitSerf() {
    Awaitility.await().until(() -> machine.exec("serf members").exitCode() == 0);
  }

  /** The pid of a service's main process. */
  private String process(String service) throws IOException, InterruptedException {
    return machine.run("systemctl show --property=MainPID --value " + service).strip();
  }

  private void assertRefused(String why) throws IOException, InterruptedException {
    DebianMachine.Result answer = machine.exec("kserf-replace-serf");
    assertThat(answer.exitCode()).isOne();
    assertThat(answer.output()).contains("serf keeps running", why).hasLineCount(1);
  }
}
