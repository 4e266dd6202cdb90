package io.kserf.playground;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.api.Test;

class PodAddressesTest {
  private final PodAddresses addresses = new PodAddresses("127.0.10");

  @Test
  void aPodKeepsItsAddressWhenTheStandInRestarts() {
    Pod running = pod("running");
    running.getStatus().setPodIP("127.0.10.100");

    addresses.restore(running);

    assertThat(addresses.assign(pod("new"))).isEqualTo("127.0.10.101");
    assertThat(addresses.assign(running)).isEqualTo("127.0.10.100");
  }

  @Test
  void aReleasedAddressIsAssignedAgainOnlyAfterAllOthers() {
    String released = addresses.assign(pod("first"));
    addresses.release(pod("first"));

    for (int i = 1; i < 150; i++) {
      assertThat(addresses.assign(pod("pod-" + i))).isNotEqualTo(released);
    }
    assertThat(addresses.assign(pod("last"))).isEqualTo(released);
  }

  private static Pod pod(String uid) {
    return new PodBuilder()
        .withNewMetadata()
        .withUid(uid)
        .endMetadata()
        .withNewStatus()
        .endStatus()
        .build();
  }
}
