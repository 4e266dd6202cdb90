package io.kserf.healing.permission;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An empty column for an objection means that the pod consents. */
class PodConsentTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private static Pod pod(@Nullable String controller, @Nullable String metadata, String spec) {
    var yaml = "metadata: {%s}\nspec: {%s}".formatted(Objects.toString(metadata, ""), spec);
    var pod = YAML.unmarshal(yaml, Pod.class);
    if (controller != null) {
      pod.getMetadata()
          .setOwnerReferences(List.of(new OwnerReference("v1", true, true, controller, "a", "a")));
    }
    return pod;
  }

  private static @Nullable SkipReason toMove(Pod pod, boolean deleteEmptyDirData) {
    return PodConsent.objectionToMove(pod, Optional::empty, deleteEmptyDirData).orElse(null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ReplicaSet  | | | |
          DaemonSet   | | | | DAEMON_SET
          StatefulSet | | NOT_INTERCHANGEABLE | | NOT_INTERCHANGEABLE
          Job         | | JOB | JOB | JOB
          Node        | | NO_CONTROLLER | NO_CONTROLLER | NO_CONTROLLER
                      | | NO_CONTROLLER | NO_CONTROLLER | NO_CONTROLLER
                      | labels: {kserf.io/interchangeable: "true"}  | | | NO_CONTROLLER
          Job         | labels: {kserf.io/interchangeable: "true"}  | JOB | JOB | JOB
          StatefulSet | labels: {kserf.io/interchangeable: "true"}  | | |
          ReplicaSet  | labels: {kserf.io/interchangeable: "false"} | OPTED_OUT | OPTED_OUT | OPTED_OUT
          ReplicaSet  | annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "false"} | | | DO_NOT_DISRUPT
          ReplicaSet  | annotations: {karpenter.sh/do-not-disrupt: "true"}  | | | DO_NOT_DISRUPT
          ReplicaSet  | annotations: {karpenter.sh/do-not-disrupt: "false"} | | |
          """)
  void theControllerAndTheAuthorsMarkersDecide(
      String controller, String metadata, SkipReason early, SkipReason late, SkipReason move) {
    var pod = pod(controller, metadata, "");

    assertThat(PodConsent.objectionToEarlyMark(pod, List.of(), List.of()))
        .isEqualTo(Optional.ofNullable(early));
    assertThat(PodConsent.objectionToMark(pod, List.of(), List.of()))
        .isEqualTo(Optional.ofNullable(late));
    assertThat(toMove(pod, false)).isEqualTo(move);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          key: node.kubernetes.io/unreachable, effect: NoExecute, tolerationSeconds: 300 |
          key: node.kubernetes.io/unreachable, effect: NoExecute, tolerationSeconds: 301 | TOLERATION
          key: node.kubernetes.io/unreachable, effect: NoExecute                         | TOLERATION
          key: node.kubernetes.io/unreachable                                            | TOLERATION
          key: node.kubernetes.io/unreachable, effect: NoSchedule                        |
          key: gpu                                                                       |
          operator: Exists                                                               |
          operator: Exists, effect: NoExecute, tolerationSeconds: 6000                   | TOLERATION
          """)
  void aPodThatWaitsLongerForItsNodeIsNotMoved(String toleration, SkipReason objection) {
    assertThat(toMove(pod("ReplicaSet", "", "tolerations: [{%s}]".formatted(toleration)), false))
        .isEqualTo(objection);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          configMap: {}              |               |               |
          csi: {readOnly: true}      |               |               |
          emptyDir: {medium: Memory} |               |               |
          emptyDir: {}               | EMPTY_DIR     |               |
          hostPath: {}               | LOCAL_DATA    | LOCAL_DATA    |
          ephemeral: {}              | LOCAL_DATA    | LOCAL_DATA    |
          persistentVolumeClaim: {}  | SHARED_VOLUME | SHARED_VOLUME | SHARED_VOLUME
          nfs: {}                    | SHARED_VOLUME | SHARED_VOLUME | SHARED_VOLUME
          csi: {}                    | SHARED_VOLUME | SHARED_VOLUME | SHARED_VOLUME
          """)
  void aPodWithDataIsMovedOnlyWithAPermissionForThatData(
      String volume, SkipReason byDefault, SkipReason withSetting, SkipReason withAnnotation) {
    var spec = "volumes: [{name: token, projected: {}}, {name: data, %s}]".formatted(volume);
    var safe = "annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict";

    assertThat(toMove(pod("ReplicaSet", "", spec), false)).isEqualTo(byDefault);
    assertThat(toMove(pod("ReplicaSet", "", spec), true)).isEqualTo(withSetting);
    assertThat(toMove(pod("ReplicaSet", safe + ": 'true'}", spec), false))
        .isEqualTo(withAnnotation);
    assertThat(toMove(pod("ReplicaSet", safe + "-local-volumes: 'a,data'}", spec), false))
        .isEqualTo(withAnnotation);
    assertThat(toMove(pod("ReplicaSet", safe + "-local-volumes: database}", spec), false))
        .isEqualTo(byDefault);
    assertThat(toMove(pod("ReplicaSet", "labels: {kserf.io/interchangeable: 'true'}", spec), false))
        .isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "type: Recreate, NO_SURGE",
    "rollingUpdate: {maxSurge: 0}, NO_SURGE",
    "rollingUpdate: {maxSurge: 0%}, NO_SURGE",
    "rollingUpdate: {maxSurge: 10%},"
  })
  void aDeploymentWithoutSurgeNeverRunsAPodTwice(String strategy, SkipReason objection) {
    var deployment = YAML.unmarshal("spec: {strategy: {%s}}".formatted(strategy), Deployment.class);

    assertThat(
            PodConsent.objectionToMove(
                pod("ReplicaSet", "", ""), () -> Optional.of(deployment), true))
        .isEqualTo(Optional.ofNullable(objection));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the rollout has stopped elsewhere, RollingUpdate, 1, 7, 1, 0, True, ROLLOUT",
    "the status is older than the template, RollingUpdate, 1, 6, 3, 0, True, ROLLOUT",
    "the rollout has reached the pod, RollingUpdate, 3, 7, 1, 0, True,",
    "the template was rolled back, RollingUpdate, 1, 7, 3, 0, True,",
    "a taint hides the pod from the counts, RollingUpdate, 1, 7, 3, 1, True, ROLLOUT",
    "the pod was marked before the taint, RollingUpdate, 1, 7, 3, 1, False,",
    "pods are updated by hand, OnDelete, 1, 7, 1, 0, True,"
  })
  void aMarkDoesNotAdvanceTheRolloutOfADaemonSet(
      String name,
      String type,
      int generation,
      int observed,
      int updated,
      int misscheduled,
      String ready,
      SkipReason objection) {
    var pod = pod("DaemonSet", "labels: {pod-template-generation: '%d'}".formatted(generation), "");
    pod.setStatus(
        YAML.unmarshal(
            "conditions: [{type: Ready, status: '%s'}]".formatted(ready), PodStatus.class));
    var daemonSet =
        YAML.unmarshal(
            """
            metadata: {uid: a, generation: 7, annotations: {deprecated.daemonset.template.generation: "3"}}
            spec: {updateStrategy: {type: %s}}
            status: {observedGeneration: %d, updatedNumberScheduled: %d, desiredNumberScheduled: 3, numberMisscheduled: %d}
            """
                .formatted(type, observed, updated, misscheduled),
            DaemonSet.class);

    assertThat(PodConsent.objectionToMark(pod, List.of(), List.of(daemonSet)))
        .isEqualTo(Optional.ofNullable(objection));
  }
}
