package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.ClusterEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingQueriesTest {
  private final PendingQueries pending = new PendingQueries();
  private final List<String> answered = new ArrayList<>();

  private long add(String name) {
    long deadline = System.nanoTime() + Duration.ofHours(1).toNanos();
    return pending.add(
        new ClusterEvent.Query(1, name, new byte[0], deadline, _ -> answered.add(name)));
  }

  @Test
  void onlyTheNewestQueriesOfAConnectionCanBeAnswered() {
    long oldest = add("oldest");
    long second = add("second");
    for (int i = 2; i < PendingQueries.CAPACITY; i++) {
      add("other");
    }
    long newest = add("newest");

    assertThatThrownBy(() -> pending.respond(oldest, new byte[0]))
        .hasMessage("No pending queries matching ID");
    pending.respond(second, new byte[0]);
    pending.respond(newest, new byte[0]);
    assertThat(answered).containsExactly("second", "newest");
  }
}
