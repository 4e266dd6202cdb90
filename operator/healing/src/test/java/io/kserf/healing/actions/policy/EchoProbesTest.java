package io.kserf.healing.actions.policy;

import static io.kserf.healing.evidence.GrayFailure.Kind.LARGE_PACKETS_LOST;
import static io.kserf.healing.evidence.GrayFailure.Kind.SERVICES_UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.healing.Healings;
import io.kserf.healing.evidence.GrayFailure.Kind;
import io.kserf.operator.common.resources.ClusterNode;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The probes with large packets and with a Service's address. */
class EchoProbesTest {
  private static final String POLICY =
      "grayFailures: {enabled: true, steps: [{taint: {key: a}}, {after: 60s, evict: {}}]}";
  private static final String TAINT = "EXECUTE taint a:NoSchedule n5";
  private static final String UNDO = "UNDO taint a:NoSchedule n5";
  private static final String EVICT = "EXECUTE evict n5";

  private PolicyWorld world = new PolicyWorld(POLICY);

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest
  @EnumSource(names = {"LARGE_PACKETS_LOST", "SERVICES_UNREACHABLE"})
  private @interface ForBothFaults {}

  private void inject(Kind fault, String... nodes) {
    var network = world.podNetwork;
    for (var node : nodes) {
      if (fault == LARGE_PACKETS_LOST) {
        network.dropsLarge =
            network.dropsLarge.or((from, to) -> from.equals(node) || to.startsWith(node + "/"));
      } else {
        freezeRules(node);
        network.deletedPods.add(node + "/proxy");
      }
    }
  }

  private void freezeRules(String node) {
    world.podNetwork.staleRules.put(node, world.podNetwork.service().orElse(""));
  }

  private void repair() {
    world.podNetwork.dropsLarge = (_, _) -> false;
    world.podNetwork.staleRules.clear();
    world.podNetwork.deletedPods.clear();
  }

  private List<String> named() {
    return world.result().findings().examined().stream()
        .flatMap(node -> node.grayFailure().map(it -> node.name() + " " + it.kind()).stream())
        .toList();
  }

  private void assertNothingIsNamedFor(int seconds) {
    for (int i = 0; i < seconds; i++) {
      world.runFor(1);
      assertThat(named()).isEmpty();
    }
  }

  @ForBothFaults
  void onlyTheFaultyNodeIsNamedAndItIsReleasedAfterItsRepair(Kind fault) {
    inject(fault, "n5");
    world.runFor(26);
    assertThat(named()).containsExactly("n5 " + fault);
    assertThat(world.result().findings().lostNodes().contains("n5"))
        .isEqualTo(fault == LARGE_PACKETS_LOST);
    world.runFor(900);
    assertThat(world.attempts)
        .isEqualTo(fault == LARGE_PACKETS_LOST ? List.of(TAINT, EVICT) : List.of(TAINT));

    repair();
    world.runFor(55);
    assertThat(world.attempts).doesNotContain(UNDO);
    world.runFor(15);
    assertThat(world.attempts).endsWith(UNDO);
  }

  @ForBothFaults
  void threeNodesAreEnough(Kind fault) {
    world = new PolicyWorld(POLICY, 3);
    inject(fault, "n3");
    world.runFor(26);
    assertThat(named()).containsExactly("n3 " + fault);
  }

  @ForBothFaults
  void aProbeThatHasNeverPassedBlamesNobody(Kind fault) {
    world = new PolicyWorld("{}");
    inject(fault, "n5");
    world.policy.setSpec(Healings.policy(POLICY).getSpec());
    assertNothingIsNamedFor(200);
    assertThat(world.result().findings().cluster().podNetwork().unproven())
        .singleElement()
        .asString()
        .contains("n5");
  }

  @ForBothFaults
  void aFaultOfManyNodesBlamesNobodyEvenIfOneRecoversLast(Kind fault) {
    inject(fault, "n4", "n5");
    assertNothingIsNamedFor(200);
    assertThat(world.result().findings().cluster().podNetwork().widespread()).isPresent();

    repair();
    inject(fault, "n5");
    world.podNetwork.staleRules.replace("n5", "");
    assertNothingIsNamedFor(25);
  }

  @ForBothFaults
  void aCanaryThatAnswersNothingProvesNothing(Kind fault) {
    inject(fault, "n5");
    world.podNetwork.drops = (_, to) -> to.equals("n5/canary");
    assertNothingIsNamedFor(200);
  }

  @ForBothFaults
  void aNewOperatorKeepsTheFaultUntilTheSameProbePasses(Kind fault) {
    inject(fault, "n5");
    world.runFor(45);
    world.restartOperator();
    world.runFor(15);
    assertThat(named()).containsExactly("n5 " + fault);

    // The fault can no longer be diagnosed, and the canary answers all other probes.
    world.podNetwork.isServiceReadable = fault != SERVICES_UNREACHABLE;
    world.podNetwork.dropsLarge = (_, _) -> fault == LARGE_PACKETS_LOST;
    world.restartOperator();
    assertNothingIsNamedFor(200);
    assertThat(world.attempts).containsExactly(TAINT);

    repair();
    world.podNetwork.isServiceReadable = true;
    world.runFor(70);
    assertThat(world.attempts).containsExactly(TAINT, UNDO);
  }

  @ForBothFaults
  void aStandbyChangesNoServiceButLearnsWhereTheProbesPass(Kind fault) {
    world.leads = false;
    world.restartOperator();
    world.runFor(60);
    inject(fault, "n5");
    assertNothingIsNamedFor(60);
    assertThat(world.podNetwork.serviceAddresses).hasSize(1);

    world.leads = true;
    world.runFor(26);
    assertThat(named()).containsExactly("n5 " + fault);
  }

  @Test
  void aNodeThatLosesLargePacketsIsNamedEvenIfItsAgentCannotAnswer() {
    inject(LARGE_PACKETS_LOST, "n5");
    world.silentAgents.add("n5");
    world.runFor(40);
    assertThat(world.attempts).containsExactly(TAINT);
  }

  @Test
  void aStoppedProxyDoesNotHoldTheHealingOfANodeWhosePodsFail() {
    world = new PolicyWorld(POLICY, 30);
    world.runFor(40);
    inject(SERVICES_UNREACHABLE, "n5");
    world.runFor(60);
    inject(LARGE_PACKETS_LOST, "n6");
    world.runFor(60);

    assertThat(world.attempts).containsExactly(TAINT, "EXECUTE taint a:NoSchedule n6");
  }

  @Test
  void aSmallMtuBetweenZonesBlamesNobody() {
    world = new PolicyWorld(POLICY, 30);
    for (var name : List.of("n8", "n9")) {
      world.edit(name, it -> it.getMetadata().getLabels().put(ClusterNode.ZONE_LABEL, "b"));
    }
    world.podNetwork.dropsLarge = (from, to) -> from.matches("n[89]") != to.matches("n[89]/.*");
    assertNothingIsNamedFor(120);
  }

  @Test
  void aProxyThatRestartsAndSynchronizesSlowlyIsNotBlamed() {
    inject(SERVICES_UNREACHABLE, "n5");
    assertNothingIsNamedFor(17);
    world.podNetwork.deletedPods.clear();
    assertNothingIsNamedFor(100);
  }

  @Test
  void aSilentHealthPortAloneIsNoFaultAndCausesOneChange() {
    world.podNetwork.deletedPods.add("n5/proxy");
    assertNothingIsNamedFor(250);
    assertThat(world.podNetwork.serviceAddresses).hasSize(2);

    freezeRules("n5");
    assertNothingIsNamedFor(150);
  }

  @Test
  void staleRulesOfARunningProxyAreFoundByTheRegularChange() {
    freezeRules("n5");
    world.runFor(420);
    assertThat(named()).containsExactly("n5 " + SERVICES_UNREACHABLE);
    assertThat(world.podNetwork.serviceAddresses).hasSize(2);
  }

  @Test
  void noProxyIsBlamedDuringOrJustAfterAnOutageOfTheApiServer() {
    inject(SERVICES_UNREACHABLE, "n5");
    world.runFor(14);
    world.podNetwork.isServiceReadable = false;
    assertNothingIsNamedFor(200);
    world.podNetwork.isServiceReadable = true;
    assertNothingIsNamedFor(17);
  }

  @ParameterizedTest
  @CsvSource({"'replacePods: {}', 15", "'after: 60s, evict: {}', 60"})
  void podsAreRemovedOnlyAfterTheyHaveFailedForTheFullDelay(String step, int seconds) {
    world = new PolicyWorld(POLICY.replace("after: 60s, evict: {}", step));
    inject(SERVICES_UNREACHABLE, "n5");
    world.runFor(200);
    world.podNetwork.drops = (from, to) -> !from.equals("n5") && to.startsWith("n5/");
    world.runFor(seconds);
    assertThat(world.attempts).containsExactly(TAINT);
    world.runFor(10);
    assertThat(world.attempts).hasSizeGreaterThan(1);
  }

  @Test
  @Tag("scale")
  void among1000NodesBothFaultsAreNamedWithin30Seconds() {
    world = new PolicyWorld(POLICY, 1000);
    world.runFor(500);
    inject(LARGE_PACKETS_LOST, "n601", "n602", "n603");
    inject(SERVICES_UNREACHABLE, "n701", "n702", "n703");
    world.runFor(30);
    assertThat(named()).hasSize(6);
  }
}
