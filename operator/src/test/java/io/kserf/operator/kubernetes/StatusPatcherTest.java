package io.kserf.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class StatusPatcherTest {
  /** A deleted object may have been replaced meanwhile. */
  @Test
  void aStatusIsWrittenForNoOtherObjectOfTheSameName() {
    var statusPatcher = new StatusPatcher<>(SerfCluster::new, Clock.systemUTC());
    var cluster = new SerfCluster();
    cluster.setMetadata(new ObjectMetaBuilder().withName("fleet").withUid("uid-1").build());

    var patch = statusPatcher.patch(cluster, SerfClusterStatus.empty());

    assertThat(patch.getMetadata().getUid()).isEqualTo("uid-1");
  }
}
