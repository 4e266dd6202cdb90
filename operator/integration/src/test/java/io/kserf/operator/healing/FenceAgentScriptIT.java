package io.kserf.operator.healing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.FreePorts;
import io.kserf.binaries.LoggedProcess;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the entry point of the image kserf-fence-agents with Debian's agents and ipmi_sim. */
@Tag("full")
class FenceAgentScriptIT {
  private static final String IPMI = "fence_ipmilan";
  private static final String PASSWORD = "correct-horse";

  private final Path programs = FetchedBinary.FENCE_AGENTS.orSkip();
  private final int port = FreePorts.free();
  private final Map<String, String> secret = new HashMap<>();
  private final Map<String, String> environment = new HashMap<>();

  @TempDir Path directory;

  @BeforeEach
  void describeTheBmc() {
    secret.put("ip", "127.0.0.1");
    secret.put("ipport", Integer.toString(port));
    secret.put("username", "admin");
    secret.put("password", PASSWORD + "\n"); // as from kubectl create secret --from-file
    secret.put("lanplus", "1");
    secret.put("cipher", "3");
    secret.put("verbose", "1");
    secret.put("power_wait", "0");
    secret.put("ipmitool_path", programs.resolve("ipmitool").toString());
  }

  @Test
  void aMachineIsTurnedOffAndOnButNotWithAWrongPassword() throws Exception {
    try (var _ = startBmc()) {
      assertThat(success(IPMI, "status")).isEqualTo("fence_ipmilan reports the machine as on");

      assertThat(success(IPMI, "off")).isEqualTo("fence_ipmilan reports the machine as off");
      assertThat(directory.resolve("power")).hasContent("0");
      assertThat(run(IPMI, "status", 3)).endsWith("reports the machine as off");

      assertThat(run(IPMI, "off", 3)).endsWith("off already");

      success(IPMI, "on");
      assertThat(directory.resolve("power")).hasContent("1");

      secret.put("password", "wrong-horse");
      // The agent repeats the line of an unknown parameter, including its value.
      secret.put("pasword", PASSWORD);
      assertThat(failure(IPMI, "off")).contains("check ip, username, password", "keys pasword");
      assertThat(directory.resolve("power")).hasContent("1");
    }
  }

  @Test
  void dangerousParametersAndLateStartsAreRefused() throws Exception {
    assertThat(failure("fence_redfish", "off")).contains("needs the key systems_uri");

    secret.put("username", "admin\naction=reboot");
    assertThat(failure(IPMI, "status")).contains("key username", "line break");

    environment.put("KSERF_NOT_AFTER", Long.toString(Instant.now().getEpochSecond() - 1));
    secret.put("username", "admin");
    assertThat(run(IPMI, "off", 4)).contains("has started too late");

    secret.put("action", "off");
    assertThat(failure(IPMI, "status")).contains("must not have the key action");
  }

  @Test
  void anAgentThatSucceedsWithoutTurningTheMachineOffHasFailed() throws Exception {
    writeScript("fence_idle", "cat; echo 'Status: ON'");
    assertThat(failure("fence_idle", "off")).contains("but reports it as on");

    secret.put("help", "1");
    assertThat(failure(IPMI, "on")).contains("without reporting the power state");
  }

  @Test
  void anAgentThatHangsIsStoppedAtTheDeadlineOrWhenItsPodIsDeleted() throws Exception {
    writeScript("fence_deleted", "cat; kill $PPID; sleep 600");
    assertThat(failure("fence_deleted", "off")).contains("was stopped");

    writeScript("fence_hanging", "cat; sleep 600");
    environment.put("KSERF_FENCE_TIMEOUT", "1");
    assertThat(failure("fence_hanging", "off")).contains("has not finished within 1 s");
  }

  @Test
  void aSharedSecretTurnsOffOnlyTheInstanceThatAwsKnowsByTheNodesName() throws Exception {
    try (var ec2 = new StubEc2()) {
      // The agent has no parameter for the endpoint.
      writeScript(
          "fence_aws",
          """
          export PYTHONPATH='%1$s/share/fence:%1$s/lib/python3/dist-packages' http_proxy=%2$s no_proxy=127.0.0.1
          exec /usr/bin/python3 -c 'import boto3, functools, runpy
          boto3.resource = functools.partial(boto3.resource, endpoint_url="%2$s")
          runpy.run_path("%1$s/sbin/fence_aws", run_name="__main__")'
          """
              .formatted(programs.resolve("root/usr"), ec2.url()));
      secret.clear();
      secret.putAll(Map.of("region", "us-east-1", "access_key", "key", "secret_key", PASSWORD));

      selectMachine("ip-1.internal", "i-2");
      assertThat(run("fence_aws", "off", 4)).contains("does not list i-2 as the only machine");
      assertThat(ec2.stopped).isEmpty();

      selectMachine("ip-1.internal", "i-1");
      success("fence_aws", "off");
      assertThat(ec2.stopped).containsExactly("i-1");
      success("fence_aws", "on");
      assertThat(ec2.stopped).isEmpty();
    }
  }

  @Test
  void aPlugMustBeTheOnlyMachineWithTheNodesName() throws Exception {
    writeScript(
        "fence_vms", "cat; for line in 1,N1 2,twin 3,twin 'Status: ON'; do echo $line; done");
    selectMachine("n1.example.org", "1");
    success("fence_vms", "status");
    selectMachine("n1", "n1");
    success("fence_vms", "status");

    selectMachine("n1", "2");
    assertThat(run("fence_vms", "status", 4)).contains("does not list");
    selectMachine("twin", "2");
    assertThat(run("fence_vms", "status", 4)).contains("does not list");
    assertThat(run(IPMI, "off", 4)).as("an agent that ignores the plug").doesNotContain("reports");

    secret.put("plug-separator", "-");
    assertThat(run("fence_vms", "status", 4)).contains("must not have the key plug-separator");
  }

  private void selectMachine(String node, String plug) {
    environment.putAll(Map.of("KSERF_NODE", node, "KSERF_FENCE_PLUG", plug));
  }

  private String success(String agent, String action) throws Exception {
    return run(agent, action, 0);
  }

  private String failure(String agent, String action) throws Exception {
    var line = run(agent, action, 1);
    assertThat(directory.resolve("termination-log")).hasContent(line);
    return line;
  }

  private String run(String agent, String action, int expectedStatus) throws Exception {
    var script = Repository.path("deploy/images/fence-agents/kserf-fence").toString();
    var command = new ProcessBuilder(script, agent, action).redirectErrorStream(true);
    var variables = command.environment();
    variables.putAll(environment);
    variables.merge("PATH", directory + ":" + programs, (path, ours) -> ours + ":" + path);
    variables.put("KSERF_FENCE_PARAMETERS", mountSecret().toString());
    variables.put("KSERF_FENCE_TERMINATION_LOG", directory.resolve("termination-log").toString());
    var process = command.start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as(output).isEqualTo(expectedStatus);
    assertThat(output).startsWith(agent + " ").hasLineCount(1).doesNotContain("horse");
    return output;
  }

  /** Lays out the Secret's files as the kubelet does. */
  private Path mountSecret() throws IOException {
    var mount = Files.createTempDirectory(directory, "secret");
    var files = Files.createDirectory(mount.resolve("..2026_01_01"));
    Files.createSymbolicLink(mount.resolve("..data"), files.getFileName());
    for (var entry : secret.entrySet()) {
      Files.writeString(files.resolve(entry.getKey()), entry.getValue());
      Files.createSymbolicLink(mount.resolve(entry.getKey()), Path.of("..data", entry.getKey()));
    }
    return mount;
  }

  /** The file {@code power} holds the state of the machine, which is on at first. */
  private LoggedProcess startBmc() throws IOException {
    var power = Files.writeString(directory.resolve("power"), "1");
    var chassis =
        writeScript(
            "chassis",
            """
            case "$1 $2" in
              "get power") echo "power:$(cat '%1$s')" ;;
              "set power") echo "$3" >'%1$s' ;;
            esac
            """
                .formatted(power));
    var configuration =
        Files.writeString(
            directory.resolve("lan.conf"),
            """
            name "bmc"
            set_working_mc 0x20
            startlan 1
            addr 127.0.0.1 %d
            priv_limit admin
            allowed_auths_admin md5
            guid 00112233445566778899aabbccddeeff
            endlan
            chassis_control "%s"
            user 2 true "admin" "%s" admin 10 md5
            """
                .formatted(port, chassis, PASSWORD));
    var commands =
        Files.write(
            directory.resolve("commands"),
            List.of(
                "mc_setbmc 0x20", "mc_add 0x20 0 no-device-sdrs 1 1 1 0x9f 1 1", "mc_enable 0x20"));
    var bmc =
        LoggedProcess.start(
            directory.resolve("bmc.log"),
            Map.of(),
            List.of(
                programs.resolve("ipmi_sim").toString(),
                "--nostdio",
                "--config-file=" + configuration,
                "--command-file=" + commands,
                "--state-dir=" + directory));
    await("the BMC listens")
        .until(() -> Files.readString(Path.of("/proc/net/udp")).contains(":%04X ".formatted(port)));
    return bmc;
  }

  private Path writeScript(String name, String body) throws IOException {
    var file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + body + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
