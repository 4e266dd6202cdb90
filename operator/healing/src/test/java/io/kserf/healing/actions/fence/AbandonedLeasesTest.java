package io.kserf.healing.actions.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.kserf.operator.common.resources.TenantLimits;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbandonedLeasesTest {
  private static final Instant FAILURE = Instant.parse("2026-01-01T12:00:00Z");
  private static final String NODE = "node-1.example.org";

  private final AbandonedLeases abandoned =
      new AbandonedLeases(
          NODE,
          List.of(
              pod("ns", "db-1", "Running"),
              pod("ns", "db-2", "Pending"),
              pod("other", "db-3", "Running")),
          FAILURE);

  @ParameterizedTest
  @CsvSource({
    "node-1_6f0e, true",
    "node-1.example.org_6f0e, true",
    "node-1, false",
    "db-1, true",
    "db-1_6f0e, true",
    "db-10, false",
    "db-2, false",
    "db-3, false",
    "node-10_6f0e, false",
    "node-1.example.com_6f0e, false",
    "'', false",
    ", false"
  })
  void theHolderMustBeTheNodeOrOneOfItsRunningPods(String holder, boolean isReleased) {
    abandoned.examine(lease("ns", "election", holder));

    assertThat(abandoned.result(_ -> false)).hasSize(isReleased ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"15, 2", "3600, -5", ", -5"})
  void aRenewedLeaseAndALockAreLeftAlone(Integer seconds, int renewedAfter) {
    var lease = lease("ns", "election", "db-1");
    lease.getSpec().setLeaseDurationSeconds(seconds);
    lease.getSpec().setRenewTime(FAILURE.plusSeconds(renewedAfter).atZone(ZoneOffset.UTC));
    abandoned.examine(lease);

    assertThat(abandoned.result(_ -> false)).isEmpty();
  }

  @Test
  void heartbeatsAreLeftAlone() {
    abandoned.examine(lease("kube-node-lease", "agent-node-1", NODE + "_1"));
    abandoned.examine(lease("kube-system", NODE, NODE));

    assertThat(abandoned.result(_ -> false)).isEmpty();
  }

  @Test
  void aNameThatAnotherNodeOrAPodHasTooProvesNothing() {
    var ofPod = lease("ns", "database", "db-1");
    abandoned.examine(ofPod);
    abandoned.examine(lease("ns", "election", "node-1_6f0e"));
    abandoned.examine(lease("kube-node-lease", NODE, NODE));
    assertThat(abandoned.result(_ -> false)).hasSize(2);
    assertThat(abandoned.result(_ -> true)).containsExactly(ofPod);

    abandoned.examine(lease("kube-node-lease", "node-1.example.com", "node-1.example.com"));

    assertThat(abandoned.result(_ -> false)).containsExactly(ofPod);
  }

  @Test
  void oneNamespaceCannotDisplaceTheLeasesOfAnother() {
    IntStream.range(0, 1000)
        .forEach(i -> abandoned.examine(lease("a", "election-" + i, NODE + "_1")));
    var database = lease("ns", "database", "db-1");
    abandoned.examine(database);

    assertThat(abandoned.result(_ -> false)).hasSize(TenantLimits.LEASES + 1).startsWith(database);
  }

  private static Lease lease(String namespace, String name, String holder) {
    return new LeaseBuilder()
        .withMetadata(metadata(namespace, name))
        .withNewSpec()
        .withHolderIdentity(holder)
        .withLeaseDurationSeconds(15)
        .withRenewTime(FAILURE.minusSeconds(5).atZone(ZoneOffset.UTC))
        .endSpec()
        .build();
  }

  private static Pod pod(String namespace, String name, String phase) {
    return new PodBuilder()
        .withMetadata(metadata(namespace, name))
        .withNewStatus()
        .withPhase(phase)
        .endStatus()
        .build();
  }

  private static ObjectMeta metadata(String namespace, String name) {
    return new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
  }
}
