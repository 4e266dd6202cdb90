package io.kserf.operator.healing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.healing.Healings;
import io.kserf.healing.actions.policy.PolicyStatusFactory;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.healing.fence.FenceExecutor;
import io.kserf.operator.healing.fence.FencePreflight;
import io.kserf.operator.kubernetes.RecordingListener;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyStatusFactoryTest {
  @Test
  void fencingIsNotReadyWithoutARunningNode() {
    var policy =
        Healings.policy(
            "mode: Observe\nsteps: [{after: 0s, fence: {methods: [{redfish: {secretRef: {name: bmc}}}]}}]");
    var nodes = List.of(Healings.lost("n1", Diagnosis.NODE_DOWN, Instant.EPOCH));
    var clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
    try (var client = new KubernetesClientBuilder().withConfig(Config.empty()).build();
        var preflight =
            new FencePreflight(
                new FenceExecutor("kserf", "1.2.3", List::of),
                client,
                Healings.permissionsAt(Instant.EPOCH),
                clock,
                new RecordingListener())) {
      var status =
          new PolicyStatusFactory(policy, Instant.EPOCH)
              .fencing(preflight.check(policy, nodes))
              .notReady(Problem.temporary("Any", "any"));

      assertThat(status.condition("FencingReady").orElseThrow())
          .returns(Condition.Status.FALSE, Condition::status)
          .returns("NoRunningNodes", Condition::reason);
    }
  }
}
