package io.kserf.operator.healing.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.kserf.operator.cluster.members.SampleMembers;
import org.junit.jupiter.api.Test;

class ResetDaemonSetTest {
  @Test
  void thePodDeclaresNoPortForWhichTheSchedulerCouldPreemptAnotherPod() {
    var agents = new PodSpecBuilder().addNewContainer().endContainer().build();

    var set = ResetDaemonSet.of(SampleMembers.cluster(), agents);

    assertThat(set.getSpec().getTemplate().getSpec().getContainers().getFirst().getPorts())
        .isEmpty();
  }
}
