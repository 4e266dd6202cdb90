package io.kserf.operator.healing.policy.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.kserf.operator.cluster.members.SampleMembers;
import org.junit.jupiter.api.Test;

class ResetDaemonSetTest {
  @Test
  void thePodHasNoPortAndNoPriorityForWhichTheSchedulerCouldPreemptAnotherPod() {
    var agents =
        new PodSpecBuilder()
            .withPriorityClassName("system-node-critical")
            .addNewContainer()
            .endContainer()
            .build();

    var pod = ResetDaemonSet.of(SampleMembers.cluster(), agents).getSpec().getTemplate().getSpec();

    assertThat(pod.getContainers().getFirst().getPorts()).isEmpty();
    assertThat(pod.getPriorityClassName()).isNull();
  }
}
