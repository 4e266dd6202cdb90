package io.kserf.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.connections.ResetController.Member;
import io.kserf.connections.ResetController.State;
import io.kserf.connections.netfilter.Connection;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ResetControllerTest {
  private static final Address POD = Address.parse("10.244.2.5:80");
  private static final WatchedNode NODE = node(2);

  private Instant now = Instant.EPOCH;
  private final Map<String, Member> members = new HashMap<>();

  /** The hosts that answer no probe. */
  private final Set<Address> silent = new HashSet<>();

  private final List<Address> probed = new ArrayList<>();
  private final List<Runnable> lostAnswers = new ArrayList<>();
  private final FakeDataPath kernel = new FakeDataPath();
  private final ResetController controller =
      new ResetController(kernel, this::probe, () -> now, new Random(1), _ -> {});

  private static WatchedNode node(int number) {
    var host = Address.parse("10.0.0.%d:7946".formatted(number));
    return new WatchedNode(
        "n" + number,
        List.of(host, host.withPort(10250)),
        List.of(Cidr.parse("10.244.%d.0/24".formatted(number))),
        true);
  }

  private void probe(Address address, Runnable onAnswer) {
    probed.add(address);
    if (silent.contains(address.host())) {
      lostAnswers.add(onAnswer);
    } else {
      onAnswer.run();
    }
  }

  @BeforeEach
  void fourOtherNodesAndAConnectionToOneOfThem() {
    IntStream.rangeClosed(2, 5).forEach(number -> gossip(number, State.ALIVE));
    sync(true, NODE, node(3), node(4), node(5));
    connect(1, POD, true, false);
  }

  /** The Nodes n2 to n5 exist, and all but the given nodes are spared. */
  private Map<String, Integer> sync(boolean isEnforced, WatchedNode... nodes) {
    var all = new HashMap<String, WatchedNode>();
    Stream.of("n2", "n3", "n4", "n5").forEach(name -> all.put(name, WatchedNode.spared(name)));
    Stream.of(nodes)
        .forEach(
            node ->
                all.put(
                    node.name(),
                    new WatchedNode(
                        node.name(),
                        node.probes(),
                        node.pods(),
                        isEnforced,
                        node.isDegraded(),
                        node.sparedPorts())));
    return controller.sync(all).resets();
  }

  private void gossip(int number, State state) {
    members.put("n" + number, new Member(node(number).probes().getFirst(), state));
    controller.setMembers(members);
  }

  private void connect(int id, Address server, boolean isTranslated, boolean isConnecting) {
    kernel.open.add(
        new Connection(
            id,
            server,
            Address.parse("10.0.0.1:40000"),
            isTranslated,
            isConnecting ? Connection.State.CONNECTING : Connection.State.OPEN,
            new byte[0]));
  }

  private void cutPower(int number) {
    silent.add(node(number).probes().getFirst().host());
    silent.add(Address.parse("10.244.%d.5:80".formatted(number)).host());
  }

  private void run(double seconds) {
    for (int i = 0; i < seconds * 20; i++) {
      controller.tick();
      now = now.plusMillis(50);
    }
  }

  @Test
  void anUnreachableNodeIsAvoidedAndKeepsItsConnections() {
    connect(2, POD, true, true);
    cutPower(2);
    gossip(2, State.UNREACHABLE);

    run(20);

    assertThat(kernel.avoided).containsExactly(NODE);
    assertThat(kernel.rebalanced).containsExactly(2);
    assertThat(kernel.rejected).isEmpty();
    assertThat(kernel.reset).isEmpty();
  }

  @Test
  void connectionsToAFailedNodeAreResetAfterThreeSecondsOfSilenceAndReportedOnce() {
    cutPower(2);
    gossip(2, State.FAILED);

    run(2.9);
    assertThat(kernel.reset).isEmpty();
    run(0.3);

    assertThat(kernel.reset).containsExactly(1);
    assertThat(sync(true, NODE)).containsExactly(Map.entry("n2", 1));
    assertThat(sync(true, NODE)).isEmpty();
  }

  @Test
  void connectionsToASparedPortAreNeitherResetNorRebalancedNorCounted() {
    sync(true, NODE.sparing(List.of(25672)));
    connect(2, POD.withPort(25672), false, false);
    connect(3, POD.withPort(25672), false, true);
    connect(4, POD.withPort(25672), true, true);
    cutPower(2);
    gossip(2, State.FAILED);

    run(10);

    assertThat(kernel.reset).containsExactly(1);
    assertThat(kernel.open).extracting(Connection::id).containsExactly(2, 3, 4);
    assertThat(sync(true, NODE)).containsExactly(Map.entry("n2", 1));
  }

  @Test
  void theEntryOfAResetConnectionIsDeletedSoThatItsPortCanReachAnotherPod() {
    cutPower(2);
    gossip(2, State.FAILED);

    run(4);

    assertThat(kernel.open).isEmpty();
  }

  @Test
  void connectionsToTheNodesOwnAddressAreResetOnlyIfTheyWentThroughAService() {
    connect(2, Address.parse("10.0.0.2:6443"), true, false);
    connect(3, Address.parse("10.0.0.2:3260"), false, false);
    connect(4, POD, false, false);
    connect(5, Address.parse("10.244.3.5:80"), true, false);
    cutPower(2);
    gossip(2, State.FAILED);

    run(10);

    assertThat(kernel.reset).containsExactly(1, 2, 4);
  }

  /** The agent has crashed or is paused, or the report is forged. */
  @Test
  void aMachineThatAnswersGetsNoRuleAndFewProbes() {
    gossip(2, State.FAILED);
    run(1);
    probed.clear();

    run(60);

    assertThat(kernel.hadRules).isFalse();
    assertThat(probed).hasSizeLessThan(8);
  }

  @Test
  void aMachineThatDiesAfterItsAgentIsNoticed() {
    gossip(2, State.FAILED);
    run(30);
    cutPower(2);

    run(15);

    assertThat(kernel.reset).containsExactly(1);
  }

  @Test
  void aNodeBehindAFirewallIsAliveIfItsPodAnswers() {
    silent.add(NODE.probes().getFirst().host());
    gossip(2, State.FAILED);

    run(60);

    assertThat(kernel.hadRules).isFalse();
  }

  @Test
  void aLateAnswerRemovesTheRules() {
    cutPower(2);
    gossip(2, State.UNREACHABLE);
    run(2);

    lostAnswers.getFirst().run();
    controller.tick();

    assertThat(kernel.hadRules).isTrue();
    assertThat(kernel.avoided).isEmpty();
  }

  @Test
  void theRefusalThatTheOwnRuleSendsToAPodsProbeIsNoSignOfLife() {
    cutPower(2);
    gossip(2, State.FAILED);
    run(4);

    lostAnswers.get(probed.indexOf(POD)).run();
    controller.tick();

    assertThat(kernel.rejected).containsExactly(NODE);
  }

  @Test
  void aNodeThatHasLostMostMembersDoesNothingEvenIfItWatchesFewOfThem() {
    sync(true, NODE);
    cutPower(2);
    IntStream.of(2, 3, 4).forEach(number -> gossip(number, State.FAILED));

    run(30);

    assertThat(kernel.hadRules).isFalse();
  }

  @Test
  void failedMembersOfDeletedNodesDoNotCount() {
    IntStream.rangeClosed(6, 12).forEach(number -> gossip(number, State.FAILED));
    assertThat(controller.problem()).isEmpty();
    cutPower(2);
    gossip(2, State.FAILED);

    run(4);

    assertThat(kernel.reset).containsExactly(1);
  }

  @Test
  void aNodeReportsWhyItWouldNotActOnTheNextFailure() {
    gossip(3, State.FAILED);
    assertThat(controller.problem()).isEmpty();
    gossip(4, State.FAILED);
    assertThat(controller.problem()).startsWith("2 of 4 other nodes are lost");
    gossip(5, State.FAILED);
    assertThat(controller.problem()).startsWith("too few witnesses");
    controller.setMembers(Map.of());
    assertThat(controller.problem()).startsWith("the local agent does not answer");
  }

  @Test
  void aNodeOfAClusterOfThreeReportsNoProblem() {
    controller.sync(Map.of("n2", NODE, "n3", node(3)));

    assertThat(controller.problem()).isEmpty();
  }

  @Test
  void silenceDoesNotCountWhileTheWitnessesAreSilentToo() {
    IntStream.of(2, 3, 4).forEach(this::cutPower);
    gossip(2, State.FAILED);
    run(30);
    assertThat(kernel.hadRules).isFalse();
    assertThat(controller.problem()).startsWith("too few witnesses answer");

    silent.removeIf(host -> host.ipText().matches("10.0.0.[34]"));
    run(2.5);
    assertThat(kernel.reset).isEmpty();
    run(2);
    assertThat(kernel.reset).containsExactly(1);
  }

  @Test
  void timeInWhichThisProcessWasPausedIsNoSilence() {
    cutPower(2);
    gossip(2, State.FAILED);
    run(1);

    now = now.plusSeconds(30);
    run(2);

    assertThat(kernel.reset).isEmpty();
  }

  @Test
  void theRulesAreRemovedWhenTheMemberReturnsOrTheOperatorWithdrawsTheNode() {
    for (Runnable change :
        List.<Runnable>of(() -> gossip(2, State.ALIVE), () -> sync(true, node(3)))) {
      cutPower(2);
      gossip(2, State.FAILED);
      run(4);
      assertThat(kernel.rejected).containsExactly(NODE);

      change.run();
      controller.tick();

      assertThat(kernel.avoided).isEmpty();
      assertThat(kernel.rejected).isEmpty();
    }
  }

  @Test
  void aNodeThatNeedsSecondsToListItsConnectionsStillResetsThem() {
    kernel.onListing = () -> now = now.plusSeconds(5);
    cutPower(2);
    gossip(2, State.FAILED);

    run(4);

    assertThat(kernel.reset).containsExactly(1);
  }

  @Test
  void theRulesExpire() {
    cutPower(2);
    gossip(2, State.FAILED);

    run(ResetController.RULE_LIFETIME.toSeconds() + 2);

    assertThat(kernel.reset).containsExactly(1);
    assertThat(kernel.avoided).isEmpty();
    assertThat(kernel.rejected).isEmpty();
  }

  @Test
  void anOutdatedListIsNotUsed() {
    now = now.plus(ResetController.LIST_LIFETIME).plusSeconds(1);
    cutPower(2);
    gossip(2, State.FAILED);

    run(10);

    assertThat(kernel.hadRules).isFalse();
  }

  @Test
  void addressesThatTheOperatorSuppliesLaterAreProbedAndThenReset() {
    sync(true, new WatchedNode("n2", NODE.probes(), List.of(), true));
    cutPower(2);
    gossip(2, State.FAILED);
    run(10);
    assertThat(kernel.reset).isEmpty();

    sync(true, new WatchedNode("n2", NODE.probes(), List.of(Cidr.parse(POD.ipText())), true));
    run(0.9);
    assertThat(probed).contains(POD);
    assertThat(kernel.avoided).noneMatch(node -> node.hasPod(POD));
    assertThat(kernel.reset).isEmpty();
    run(1);
    assertThat(kernel.reset).containsExactly(1);
  }

  @Test
  void aRangeThatArrivesDuringAResetIsNotResetIfItsPodAnswers() {
    cutPower(2);
    gossip(2, State.FAILED);
    run(10);
    IntStream.rangeClosed(2, 5).forEach(id -> connect(id, POD.withPort(id), true, false));
    connect(6, Address.parse("10.244.3.5:80"), true, false);

    sync(
        true,
        new WatchedNode(
            "n2", NODE.probes(), List.of(NODE.pods().getFirst(), Cidr.parse("10.244.3.5")), true));
    run(60);

    assertThat(kernel.reset).containsExactly(1);
    assertThat(kernel.avoided).isEmpty();
  }

  @Test
  void aRangeThatContainsAnotherNodeIsIgnored() {
    sync(
        true,
        new WatchedNode(
            "n2", NODE.probes(), List.of(NODE.pods().getFirst(), Cidr.parse("0.0.0.0/0")), true));
    cutPower(2);
    gossip(2, State.FAILED);
    run(10);

    assertThat(kernel.rejected).containsExactly(NODE);
  }

  @Test
  void observeModeOnlyCounts() {
    connect(2, POD, true, true);
    sync(false, NODE);
    cutPower(2);
    gossip(2, State.FAILED);

    run(10);

    assertThat(sync(false, NODE)).containsExactly(Map.entry("n2", 1));
    assertThat(kernel.hadRules).isFalse();
    assertThat(kernel.open).hasSize(2);
  }

  private static final Address CANARY = Address.parse("10.244.2.9:9");
  private static final WatchedNode DEGRADED =
      new WatchedNode("n2", List.of(CANARY), NODE.pods(), true, true, List.of());

  private void degrade(boolean isEnforced) {
    silent.addAll(List.of(CANARY.host(), POD.host()));
    sync(isEnforced, DEGRADED);
    run(5);
  }

  @Test
  void connectionsThatADegradedNodeDoesNotAnswerAreRebalancedBeforeTheirSecondSyn() {
    degrade(true);
    connect(2, Address.parse("10.244.3.5:80"), true, true);
    for (int id = 3; id < 11; id++) {
      connect(id, POD, true, true);
      run(0.95);
      assertThat(kernel.open).extracting(Connection::id).containsExactly(1, 2);
    }
  }

  @Test
  void connectionsToASparedPortOfADegradedNodeAreNotRebalanced() {
    degrade(true);
    sync(true, DEGRADED.sparing(List.of(25672)));
    connect(2, POD.withPort(25672), true, true);
    connect(3, POD, true, true);

    run(5);

    assertThat(kernel.rebalanced).containsExactly(3);
  }

  @Test
  void aFirewallThatDropsOnlyProbesCostsInfrequentClientsNothing() {
    degrade(true);
    for (int id = 2; id < 10; id++) {
      run(30);
      connect(id, POD, true, true);
      run(0.35);
      kernel.open.removeIf(Connection::isConnecting);
    }
    assertThat(kernel.hadRules).isFalse();
    assertThat(kernel.rebalanced).isEmpty();
  }

  @Test
  void connectionsAreRebalancedOnlyInModeEnforceAndWhileNoPodAnswersThisNode() {
    connect(2, POD, true, true);
    degrade(false);
    silent.remove(POD.host());
    sync(true, DEGRADED);
    run(20);
    assertThat(kernel.rebalanced).isEmpty();

    silent.add(POD.host());
    run(15);
    assertThat(kernel.rebalanced).containsExactly(2);

    silent.remove(CANARY.host());
    run(0.6);
    connect(3, POD, true, true);
    run(20);
    assertThat(kernel.rebalanced).containsExactly(2);
  }

  @Test
  void aDegradedNodeKeepsItsConnectionsAlthoughItsMemberHasFailed() {
    cutPower(2);
    gossip(2, State.FAILED);
    degrade(true);
    run(300);
    connect(2, POD, true, true);
    run(1);
    assertThat(kernel.open).singleElement().matches(Connection::isOpen);
    assertThat(kernel.hadRules).isFalse();
  }

  @Test
  void slowListingsOfUnansweredConnectionsAreRepeatedLessOften() {
    degrade(true);
    var start = now;
    kernel.onListing = () -> now = now.plusMillis(250);
    run(10);
    assertThat(now).isBetween(start.plusMillis(12_250), start.plusMillis(12_750));
  }
}
