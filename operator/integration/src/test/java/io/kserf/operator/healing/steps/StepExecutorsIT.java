package io.kserf.operator.healing.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.operator.fixtures.OperatorFixture;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
class StepExecutorsIT {
  @RegisterExtension final OperatorFixture operator = new OperatorFixture();

  @Test
  void aTaintReadsTheNodeOnceAndNeedsTheSameNodeAndCurrentEvidence() {
    var fixture = operator.clusterFixture();
    var name = fixture.fakeNodes.node("a");
    var uid = fixture.client.nodes().withName(name).require().getMetadata().getUid();
    var executors = new StepExecutors();
    try (var proxy = fixture.api.newProxy();
        var client = fixture.api.newOperatorClient(proxy)) {
      assertThat(executors.execute(taint(name, "other", true), client))
          .isEqualTo(new StepOutcome.Postponed("the node is gone"));
      assertThat(executors.execute(taint(name, uid, false), client))
          .isEqualTo(StepRequest.OUTDATED);
      int before = proxy.requests();

      assertThat(executors.execute(taint(name, uid, true), client))
          .isInstanceOf(StepOutcome.Completed.class);

      assertThat(proxy.requests() - before).as("one read and one patch").isEqualTo(2);
    }
  }

  private static StepRequest taint(String node, String uid, boolean mayAct) {
    var manifest =
        """
        metadata: {name: healing, uid: healing}
        spec:
          node: {name: %s, uid: %s}
          policy: {name: policy, uid: policy}
          clusterRef: {name: fleet, namespace: default}
          steps: [{taint: {}}]
        """
            .formatted(node, uid);
    var healing = new KubernetesSerialization().unmarshal(manifest, SerfHealing.class);
    return new StepRequest(
        healing, 0, false, Optional.empty(), Set.of(), Instant.now(), () -> mayAct, Instant::now);
  }
}
