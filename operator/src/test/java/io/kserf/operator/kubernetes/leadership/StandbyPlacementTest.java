package io.kserf.operator.kubernetes.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyPlacementTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();
  private static final String NODE =
      """
      metadata: {name: b, labels: {os: linux, pool: system}}
      spec: {unschedulable: false, taints: [{key: tolerated, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: "True"}]}
      """;
  private static final String STANDBY =
      """
      metadata: {name: standby, labels: {pod-template-hash: one}}
      spec:
        nodeName: a
        nodeSelector: {os: linux}
        tolerations: [{key: tolerated, operator: Exists}]
        affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
          {matchExpressions: [{key: pool, operator: In, values: [system]}]}]}}}
      status: {conditions: [{type: Ready, status: "True"}]}
      """;
  private static final String LEADER = STANDBY.replace("standby", "leader");

  private final StandbyPlacement placement = new StandbyPlacement("leader");

  @Test
  void aStandbyOnTheLeadersNodeIsDeletedIfAnotherNodeCanRunIt() {
    assertThat(deleted(STANDBY, NODE, 0)).contains("standby");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name: b              | name: a
          unschedulable: false | unschedulable: true
          "True"               | "Unknown"
          key: tolerated       | key: control-plane
          os: linux            | os: windows
          pool: system         | pool: batch
          """)
  void nothingIsDeletedIfNoOtherNodeCanRunTheStandby(String suitable, String unsuitable) {
    assertThat(deleted(STANDBY, NODE.replace(suitable, unsuitable), 0)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodeName: a   | nodeName: b
          hash: one     | hash: two
          "True"        | "False"
          name: standby | name: standby, deletionTimestamp: "2026-01-01T00:00:00Z"
          """)
  void nothingIsDeletedIfTheOperatorsAreSeparatedOrBeingReplaced(String before, String after) {
    assertThat(deleted(STANDBY.replace(before, after), NODE, 0)).isEmpty();
  }

  @Test
  void nothingIsDeletedWhileTheSharedNodeMayBeDrained() {
    var shared = NODE.replace("name: b", "name: a").replace("false", "true");
    var nodes = List.of(YAML.unmarshal(shared, Node.class), YAML.unmarshal(NODE, Node.class));

    assertThat(placement.podToDelete(pods(STANDBY), nodes, Instant.EPOCH)).isEmpty();
  }

  @Test
  void anOperatorOutsideTheDeploymentDeletesNothing() {
    assertThat(
            new StandbyPlacement("laptop").podToDelete(pods(STANDBY), nodes(NODE), Instant.EPOCH))
        .isEmpty();
  }

  @Test
  void thePauseDoublesWhileTheStandbyReturnsToTheLeadersNode() {
    var minutes = IntStream.range(0, 60).filter(at -> deleted(STANDBY, NODE, at).isPresent());

    assertThat(minutes).containsExactly(0, 2, 6, 14, 30);
  }

  private Optional<String> deleted(String standby, String node, int minute) {
    return placement
        .podToDelete(pods(standby), nodes(node), Instant.ofEpochSecond(60L * minute))
        .map(pod -> pod.getMetadata().getName());
  }

  private static List<Pod> pods(String standby) {
    return List.of(YAML.unmarshal(LEADER, Pod.class), YAML.unmarshal(standby, Pod.class));
  }

  private static List<Node> nodes(String node) {
    return List.of(YAML.unmarshal(node, Node.class));
  }
}
