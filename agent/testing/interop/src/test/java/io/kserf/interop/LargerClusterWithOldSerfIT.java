package io.kserf.interop;

import org.junit.jupiter.api.Tag;

/** The same cluster, in which one of HashiCorp's agents has the oldest version that is in use. */
@Tag("full")
class LargerClusterWithOldSerfIT extends LargerClusterIT {
  @Override
  Binary firstSerf() {
    return Binary.SERF_0_9;
  }
}
