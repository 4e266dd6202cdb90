package io.kserf.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.cli.doctor.Finding.Verdict;
import io.kserf.daemon.Loopback;
import io.kserf.node.GossipCredentials;
import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks members in this process, and servers that are not members. */
@Timeout(60)
class PeerCheckTest {
  private static final String IP = Loopback.address(38);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration IN_VAIN = Duration.ofMillis(100);
  private static final byte[] KEY = new byte[16];
  private static final byte[] OTHER_KEY = new byte[32];

  private Serf member = start(UnaryOperator.identity());

  private static Serf start(UnaryOperator<SerfConfig> change) {
    return Serf.create(change.apply(SerfConfig.lan().name("peer").bind(IP + ":0")));
  }

  private void startWith(UnaryOperator<SerfConfig> change) {
    member.close();
    member = start(change);
  }

  @AfterEach
  void stop() {
    member.close();
  }

  private InetSocketAddress address() throws UnknownHostException {
    Address address = member.localMember().address();
    return new InetSocketAddress(InetAddress.getByAddress(address.ip()), address.port());
  }

  private static GossipCredentials cluster(byte[]... keys) {
    return new GossipCredentials("", new Keyring(List.of(keys)));
  }

  /** Uses long timeouts, because every ping is answered. */
  private static List<Finding> findings(InetSocketAddress peer, GossipCredentials credentials) {
    return findings(peer, credentials, PATIENCE, PATIENCE);
  }

  private static List<Finding> findings(
      InetSocketAddress peer,
      GossipCredentials credentials,
      Duration tcpTimeout,
      Duration udpTimeout) {
    var random = new SplittableRandom(1);
    return new PeerCheck(peer, credentials, 1_400, random, tcpTimeout, udpTimeout, udpTimeout)
        .run();
  }

  private static List<String> verdicts(List<Finding> findings) {
    return findings.stream()
        .map(finding -> finding.verdict().text() + " " + finding.check().split(" ", 2)[0])
        .toList();
  }

  @Test
  void anUnencryptedMemberIsReachedByTcpAndUdp() throws Exception {
    assertThat(verdicts(findings(address(), cluster())))
        .containsExactly("ok tcp", "warn key", "ok udp", "ok mtu");
  }

  @Test
  void aMemberWithOurKeyIsReachedByTcpAndUdp() throws Exception {
    startWith(config -> config.encryptKey(Base64.getEncoder().encodeToString(KEY)));

    assertThat(verdicts(findings(address(), cluster(KEY))))
        .containsExactly("ok tcp", "ok key", "ok udp", "ok mtu");
  }

  @Test
  void theReasonsWhyKeysDoNotMatchAreDistinguished() throws Exception {
    assertThat(findings(address(), cluster(KEY)).getLast().found())
        .isEqualTo("gossip is not encrypted there, and a key was given");

    startWith(config -> config.encryptKey(Base64.getEncoder().encodeToString(KEY)));

    assertThat(findings(address(), cluster()).getLast().found()).contains("no key was given");
    assertThat(findings(address(), cluster(OTHER_KEY)).getLast().found())
        .contains("other keys than ours");
    assertThat(findings(address(), cluster(OTHER_KEY, KEY)).getLast().found())
        .contains("not the primary one");
  }

  @Test
  void aWrongLabelGetsNoAnswer() throws Exception {
    Finding last = findings(address(), new GossipCredentials("moon", Keyring.disabled())).getLast();

    assertThat(last.found()).contains("without an answer");
    assertThat(last.remedy()).startsWith("-label");
  }

  @Test
  void aMemberThatDoesNotAllowThisHostDoesNotAnswerEither() throws Exception {
    startWith(config -> config.allowedNetworks(List.of(IP + "/32")));

    assertThat(findings(address(), cluster()).getLast().remedy()).contains("-cidr-allowed");
  }

  @Test
  void aMemberThatTakesGossipFromMembersOnlyAnswersPings() throws Exception {
    startWith(config -> config.strictSources(true));

    assertThat(verdicts(findings(address(), cluster())))
        .containsExactly("ok tcp", "warn key", "ok udp", "ok mtu");
  }

  @Test
  void theCheckLeavesNoTraceInTheCluster() throws Exception {
    findings(address(), cluster());

    assertThat(member.members()).hasSize(1);
    assertThat(member.stats()).containsEntry("member_time", "1").containsEntry("query_time", "1");
  }

  @Test
  void lostDatagramsWhileTcpWorksPointToAFirewall() throws Exception {
    try (var proxy = new LossyProxy(address(), 0)) {
      List<Finding> findings = findings(proxy.address(), cluster(), PATIENCE, IN_VAIN);

      assertThat(verdicts(findings)).containsExactly("ok tcp", "warn key", "FAIL udp");
      assertThat(findings.getLast().remedy())
          .startsWith("allow %d/udp".formatted(proxy.address().getPort()));
      await().untilAsserted(() -> assertThat(proxy.datagrams()).isEqualTo(3));
    }
  }

  @Test
  void lostLargePacketsPointToTheMtu() throws Exception {
    try (var proxy = new LossyProxy(address(), 1_252)) {
      List<Finding> findings = findingsBehind(proxy, 1_400, PeerCheck.SEARCH_TIMEOUT);

      assertThat(verdicts(findings)).containsExactly("ok tcp", "warn key", "ok udp", "FAIL mtu");
      assertThat(findings.getLast().found()).contains(": the path MTU is about 1,2");
      assertThat(findings.getLast().remedy())
          .contains("to 1,428 or more", "or set -packet-size=12");
      assertThat(proxy.datagrams()).isLessThan(40);
    }
  }

  @Test
  void aConfiguredPacketSizeThatFitsThePathPasses() throws Exception {
    try (var proxy = new LossyProxy(address(), 1_252)) {
      assertThat(verdicts(findingsBehind(proxy, 1_232, PATIENCE))).endsWith("ok mtu");
    }
  }

  private static List<Finding> findingsBehind(
      LossyProxy proxy, int packetBytes, Duration searchTimeout) {
    var random = new SplittableRandom(1);
    return new PeerCheck(
            proxy.address(), cluster(), packetBytes, random, PATIENCE, PATIENCE, searchTimeout)
        .run();
  }

  @Test
  void pingsHaveExactlyTheSizeThatIsAskedFor() {
    for (GossipCredentials credentials :
        List.of(
            cluster(), cluster(KEY), new GossipCredentials("moon", new Keyring(List.of(KEY))))) {
      var ping = new UdpPing(credentials, PeerCheck.TCP_TIMEOUT, new SplittableRandom(1));
      assertThat(ping.ping(0xffff_ffffL, 1_400)).hasSize(1_400);
      assertThat(ping.ping(0xffff_ffffL, 600)).hasSize(600);
    }
  }

  @Test
  void aClosedPortRefuses() throws Exception {
    InetSocketAddress gone = address();
    member.close();

    // A process that another test is starting holds a copy of the closed socket for a moment.
    await()
        .untilAsserted(
            () -> assertThat(findings(gone, cluster()).getLast().found()).contains("refused"));
    assertThat(findings(gone, cluster()).getLast().remedy())
        .startsWith("is the agent running there");
  }

  @Test
  void aServerThatIsNoMemberIsReportedAsSuch() throws Exception {
    assertThat(findingFor("HTTP/1.1 400 Bad Request\r\n").found())
        .contains("does not speak memberlist");
    assertThat(findingFor("").found()).contains("without an answer");
  }

  private static Finding findingFor(String answer) throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Thread.ofVirtual()
          .start(
              () -> {
                try (Socket client = server.accept()) {
                  client.getInputStream().read();
                  client.getOutputStream().write(answer.getBytes(UTF_8));
                } catch (IOException e) {
                  // The test checks the consequences.
                }
              });
      return findings((InetSocketAddress) server.getLocalSocketAddress(), cluster()).getLast();
    }
  }

  @Test
  void aConnectionWithoutAnAnswerIsAnAgentThatHangs() throws Exception {
    try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      var address = (InetSocketAddress) server.getLocalSocketAddress();
      List<Finding> findings = findings(address, cluster(), Duration.ofSeconds(1), IN_VAIN);

      assertThat(findings.getFirst().found()).startsWith("connected, but no answer");
      assertThat(findings)
          .allSatisfy(finding -> assertThat(finding.verdict()).isEqualTo(Verdict.FAIL));
    }
  }
}
