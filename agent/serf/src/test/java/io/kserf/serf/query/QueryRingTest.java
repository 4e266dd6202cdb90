package io.kserf.serf.query;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QueryRingTest {
  @Test
  void theMemoryForQueriesIsBounded() {
    var ring = new QueryRing();
    for (int time = 1; time <= 5; time++) {
      for (int id = 0; id < QueryRing.MAX_IDS_PER_TIME; id++) {
        assertThat(ring.remember(time, id)).isTrue();
      }
    }

    assertThat(ring.isForgotten(1)).isTrue();
    assertThat(ring.isForgotten(2)).isFalse();
  }
}
