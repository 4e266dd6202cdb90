package io.kserf.interop;

import static io.kserf.binaries.Patience.DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.interop.Hosts.Side;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks what {@code kserf doctor} reports about agents of both kinds, and about the network path
 * to them.
 */
@Tag("full")
class DoctorIT {
  private static final String OTHER_KEY = "AAAAAAAAAAAAAAAAAAAAAA==";

  @RegisterExtension final Hosts hosts = new Hosts();
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private static CommandRun.Result doctor(String... flags) {
    var words = new ArrayList<>(List.of("doctor"));
    words.addAll(List.of(flags));
    return Binary.KSERF.run(Map.of(), words);
  }

  private static CommandRun.Result doctor(HostAddress hostAddress, String... flags) {
    var command = new ArrayList<>(hostAddress.commandPrefix());
    command.addAll(List.of(Binary.KSERF.orSkip().toString(), "doctor"));
    command.addAll(List.of(flags));
    return CommandRun.run(DEADLINE, command);
  }

  private static CommandRun.Result awaitSuccess(
      Supplier<CommandRun.Result> doctor, String... lines) {
    return awaitReport(doctor, 0, lines);
  }

  private static void awaitFailure(Supplier<CommandRun.Result> doctor, String... lines) {
    awaitReport(doctor, 1, lines);
  }

  /** The doctor waits for an answer for a second or two; a busy machine may take longer. */
  private static CommandRun.Result awaitReport(
      Supplier<CommandRun.Result> doctor, int exitCode, String... lines) {
    var last = new AtomicReference<CommandRun.Result>();
    await("the doctor's report")
        .atMost(DEADLINE)
        .pollDelay(Duration.ZERO)
        .untilAsserted(
            () -> {
              last.set(doctor.get());
              assertThat(last.get().output()).contains(lines);
              assertThat(last.get().exitCode()).isEqualTo(exitCode);
            });
    return last.get();
  }

  @ParameterizedTest
  @EnumSource
  void aMemberWithoutAKeyIsReachedAndWarnedOf(Binary kind) {
    cluster.expectComplaint("[Ee]ncrypt");
    AgentPeer peer = cluster.agent("peer", kind, Binary.KSERF);
    String at = "-peer=" + peer.address();

    awaitSuccess(
        () -> doctor(at),
        "ok    tcp ",
        "warn  key ",
        "ok    udp ",
        "ok    mtu ",
        ": packets of 1,400 bytes arrive");
    awaitFailure(
        () -> doctor(at, "-encrypt=" + MixedCluster.KEY),
        "gossip is not encrypted there, and a key was given");
    // The doctor itself did not become a member.
    assertThat(peer.members()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void aMemberWithAKeyIsReachedWithThatKeyOnly(Binary kind) {
    cluster.expectComplaint("[Ee]ncrypt|decrypt");
    cluster.encryptWith(MixedCluster.KEY);
    AgentPeer peer = cluster.agent("peer", kind, Binary.KSERF);
    String at = "-peer=" + peer.address();

    CommandRun.Result right =
        awaitSuccess(
            () -> doctor(at, "-encrypt=" + MixedCluster.KEY),
            "ok    key ",
            "ok    udp ",
            "ok    mtu ");

    assertThat(right.output()).doesNotContain(MixedCluster.KEY);
    awaitFailure(() -> doctor(at), "gossip is encrypted there, and no key was given");
    awaitFailure(() -> doctor(at, "-encrypt=" + OTHER_KEY), "other keys than ours");
    peer.kill();
    awaitFailure(() -> doctor(at, "-encrypt=" + MixedCluster.KEY), ": the connection was refused");
  }

  @ParameterizedTest
  @EnumSource
  void theAgentOfThisHostIsCheckedWithItsFilesAndPorts(Binary kind) throws IOException {
    cluster.encryptWith(MixedCluster.KEY);
    AgentPeer agent = cluster.agent("web1", kind, Binary.KSERF);
    Path keyring =
        Files.writeString(cluster.file("keyring.json"), "[\"" + MixedCluster.KEY + "\"]");
    Path config =
        Files.writeString(
            cluster.file("agent.json"),
            """
            {"keyring_file": "%s", "event_handlers": ["user:deploy=/opt/deploy"], "tags": {"a": "b"}}
            """
                .formatted(keyring.toAbsolutePath()));

    // This runs in a separate process, because the test's JVM contains members of other tests.
    HostAddress host = agent.identity().hostAddress();
    String rpc = "-rpc-addr=" + host.rpcAddress();
    awaitSuccess(
        () -> doctor(host, rpc, "-config-file=" + config.toAbsolutePath()),
        "ok    configuration: ",
        " keyring file: ",
        "ok    rpc: the agent 'web1' responds",
        "ok    encryption: ",
        "ok    port 7946/tcp: ",
        "ok    port 7946/udp: ",
        "warn  members: alone");
  }

  @Test
  void aNetworkWithTcpOnlyIsDistinguishedFromOneWithNeither() {
    HostAddress here = hosts.host(Side.LEFT);
    HostAddress there = hosts.host(Side.RIGHT);
    AgentPeer peer = cluster.agent("peer", there, Binary.KSERF);
    String at = "-peer=" + peer.address();

    awaitSuccess(() -> doctor(here, at), "ok    udp ", "ok    mtu ");

    cluster.expectComplaint("Failed to send ack|invalid argument");
    in(there, "ip", "rule", "add", "ipproto", "udp", "blackhole");
    awaitFailure(() -> doctor(here, at), "ok    tcp ", "pings were not answered, while TCP works");

    hosts.cut();
    awaitFailure(() -> doctor(here, at), ": no connection ");
  }

  @Test
  void theMtuIsMeasuredIfLargePacketsAreLost() {
    HostAddress here = hosts.host(Side.LEFT);
    AgentPeer peer = cluster.agent("peer", hosts.host(Side.RIGHT), Binary.SERF);

    hosts.narrow(1280);
    awaitFailure(
        () -> doctor(here, "-peer=" + peer.address()),
        "ok    udp ",
        "do not: the path MTU is about 1,2");
  }

  private static void in(HostAddress hostAddress, String... command) {
    var all = new ArrayList<>(hostAddress.commandPrefix());
    all.addAll(List.of(command));
    assertThat(CommandRun.run(DEADLINE, all).exitCode()).isZero();
  }
}
