package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.cluster.KeyRotation;
import io.kserf.api.v1alpha1.cluster.KeyUsage;
import io.kserf.api.v1alpha1.cluster.Keys;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rotates the key of a running cluster, including an external member if the cluster supports one.
 */
@ExtendWith(OnCluster.class)
@Order(3)
final class KeysOfRealAgentsIT {
  private final Fleet fleet;

  KeysOfRealAgentsIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @Test
  void allMembersHaveTheNewKeyAndNoOther(@TempDir Path folder) {
    try (var outsider = fleet.cluster.hasOutside() ? Outsider.join(fleet, folder) : null) {
      int members = fleet.members().alive();
      var before = keys().primary();

      fleet.kubectl("annotate", "serfcluster", "fleet", "kserf.io/rotate-keys=now", "--overwrite");
      fleet.times.until("key rotation asked for, done", () -> isRotated(before));

      assertThat(keys().heldBy()).containsExactly(new KeyUsage(keys().primary(), members));
      if (outsider != null) {
        assertThat(outsider.log()).doesNotContain("EventMemberFailed");
      }
    }
  }

  private boolean isRotated(String before) {
    var keys = keys();
    return !before.equals(keys.primary())
        && keys.rotation() != null
        && keys.rotation().phase() == KeyRotation.Phase.IDLE;
  }

  private Keys keys() {
    var keys = fleet.status().keys();
    assertThat(keys).isNotNull();
    return keys;
  }
}
