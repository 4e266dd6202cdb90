package io.kserf.operator.handler;

import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.handler.SerfHandlerSpec;
import io.kserf.operator.common.resources.PodMarks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pod stops being ready at noon, and the readiness of its node changes 50 seconds later. */
class SelectedPodTest {
  private final KubernetesSerialization yaml = new KubernetesSerialization();

  @ParameterizedTest
  @CsvSource({
    "SerfMemberUnreachable, True, true",
    "SerfMemberFailed, True, true",
    "SerfMemberUnreachable, Unknown, false",
    "SerfMemberFailed, False, false",
    "ContainersNotReady, True, false"
  })
  void onlyAMarkedPodTakesTheReadinessOfItsNode(String reason, String nodeReady, boolean expected) {
    assertThat(notReadyPod(reason).withoutMark(node(nodeReady)).isReady()).isEqualTo(expected);
  }

  @Test
  void theNextOperatorCountsAMarkedPodAsReadyUntilItsNodeStoppedBeingReady() {
    var pod = notReadyPod(PodMarks.SPARE_REASON).withoutMark(node("Unknown"));

    assertThat(pod.mayHaveBeenReadyAt(NOON.plusSeconds(40))).isTrue();
    assertThat(pod.mayHaveBeenReadyAt(NOON.plusSeconds(60))).isFalse();
  }

  private SelectedPod notReadyPod(String reason) {
    var pod =
        """
        metadata: {namespace: shop, name: web, uid: web, creationTimestamp: '%s'}
        spec: {nodeName: node-1}
        status: {conditions: [{type: Ready, status: 'False', reason: %s, lastTransitionTime: '%s'}]}
        """
            .formatted(NOON.minusSeconds(60), reason, NOON);
    return SelectedPod.of(
        yaml.unmarshal(pod, Pod.class), yaml.unmarshal("port: 80", SerfHandlerSpec.Http.class));
  }

  private Node node(String ready) {
    return yaml.unmarshal(
        "status: {conditions: [{type: Ready, status: '%s', lastTransitionTime: '%s'}]}"
            .formatted(ready, NOON.plusSeconds(50)),
        Node.class);
  }
}
