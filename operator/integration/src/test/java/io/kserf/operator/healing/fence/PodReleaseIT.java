package io.kserf.operator.healing.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.DenyPolicy;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.healing.steps.PodRequests;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The release of a fenced node's pods, with a real API server. The node is named after the test's
 * namespace.
 */
@Tag("full")
class PodReleaseIT {
  @RegisterExtension final OperatorFixture operator = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void createServiceAccount() {
    fixture = operator.clusterFixture();
    fixture.api.kubectl("create", "serviceaccount", "default", "-n", fixture.namespace);
  }

  @Test
  void theReleaseWaitsForAPodThatExistedAtTheProof() {
    var proofTime = create("old");
    assertThat(release(proofTime)).isInstanceOf(StepOutcome.Running.class);

    assertThat(pod("old").get().isMarkedForDeletion()).isTrue();
    assertThat(release(proofTime)).isInstanceOf(StepOutcome.Running.class);

    assertThat(pod("old").get()).isNull();
    assertThat(release(proofTime)).isInstanceOf(StepOutcome.Completed.class);
  }

  @Test
  void laterPodsAreDeletedOnceTheyAreMarkedButDoNotDelayTheRelease() {
    var proofTime = create("marked").minusSeconds(1);
    pod("marked").delete();
    create("unmarked");

    assertThat(release(proofTime)).isInstanceOf(StepOutcome.Completed.class);

    assertThat(pod("marked").get()).isNull();
    assertThat(pod("unmarked").get().getStatus().getPhase()).isEqualTo("Pending");
  }

  @Test
  void aRefusedDeletionDelaysTheReleaseOnlyIfThePodExistedAtTheProof() {
    var creationTime = create("kept");
    pod("kept").delete();
    try (var _ = DenyPolicy.ofDeletions(fixture, pod("kept").get(), "app")) {
      assertThat(release(creationTime)).isInstanceOf(StepOutcome.Retry.class);
      assertThat(release(creationTime.minusSeconds(1))).isInstanceOf(StepOutcome.Completed.class);
    }
  }

  @Test
  void theReleaseWaitsForARunningPodEvenIfTheOperatorsClockIsBehind() {
    var proofTime = create("old").minusSeconds(3600);
    PodRequests.patchStatus(
        pod("old").get(), "{\"status\": {\"phase\": \"Running\"}}", fixture.client);

    assertThat(release(proofTime)).isInstanceOf(StepOutcome.Running.class);
  }

  private StepOutcome release(Instant proofTime) {
    return new PodReleaseExecutor(fixture.client, new PodRequests())
        .execute(fixture.namespace, proofTime, () -> true);
  }

  /** Creates a pod on the node, and returns its creation time. */
  private Instant create(String name) {
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(name)
            .addToLabels("app", name)
            .withNamespace(fixture.namespace)
            .endMetadata()
            .withNewSpec()
            .withNodeName(fixture.namespace)
            .addNewContainer()
            .withName("a")
            .withImage("a")
            .endContainer()
            .endSpec()
            .build();
    return Instant.parse(
        fixture.client.resource(pod).create().getMetadata().getCreationTimestamp());
  }

  private PodResource pod(String name) {
    return fixture.client.pods().inNamespace(fixture.namespace).withName(name);
  }
}
