package io.kserf.operator.healing.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseReleaseExecutorTest {
  private static final Instant FAILURE = Instant.parse("2026-01-01T12:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "node-1_6f0e, -5, true",
    "node-1, -5, true",
    "controller-abc_6f0e, -5, true",
    "node-10_6f0e, -5, false",
    "node-1.example.org_6f0e, -5, true",
    "node-1.example.com_6f0e, -5, false",
    "pod-of-another-namespace, -5, false",
    "'', -5, false",
    ", -5, false",
    "node-1_6f0e, 2, false"
  })
  void aLeaseIsReleasedOnlyIfTheNodeHoldsItAndHasStoppedRenewingIt(
      String holder, int renewedAfter, boolean isReleased) {
    var lease =
        new LeaseBuilder()
            .withNewMetadata()
            .withNamespace("ns")
            .endMetadata()
            .withNewSpec()
            .withHolderIdentity(holder)
            .withRenewTime(FAILURE.plusSeconds(renewedAfter).atZone(ZoneOffset.UTC))
            .endSpec()
            .build();
    var pods = Set.of("ns/controller-abc", "other/pod-of-another-namespace");

    assertThat(LeaseReleaseExecutor.isAbandoned(lease, "node-1.example.org", pods, FAILURE))
        .isEqualTo(isReleased);
  }

  @Test
  void aNodesOwnLeaseIsNeverReleased() {
    var lease =
        new LeaseBuilder()
            .withNewMetadata()
            .withNamespace("kube-node-lease")
            .endMetadata()
            .withNewSpec()
            .withHolderIdentity("node-1")
            .withRenewTime(FAILURE.minusSeconds(5).atZone(ZoneOffset.UTC))
            .endSpec()
            .build();

    assertThat(LeaseReleaseExecutor.isAbandoned(lease, "node-1", Set.of(), FAILURE)).isFalse();
  }
}
