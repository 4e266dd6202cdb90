package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.event.HandlerFilter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventStreamTest {
  private final List<String> logged = new ArrayList<>();
  private final WriteQueue queue = new WriteQueue();
  private final EventStream stream =
      new EventStream(
          1,
          HandlerFilter.parseList("*"),
          queue.newStreamQueue(),
          new PendingQueries(),
          "127.0.0.1:9",
          (level, line) -> logged.add(line.get()));

  private void send() {
    stream.accept(new ClusterEvent.User(1, "deploy", new byte[0], false));
  }

  @Test
  void aClientThatDoesNotReadIsReportedOnce() {
    for (int i = 0; i < WriteQueue.STREAM_CAPACITY + 2; i++) {
      send();
    }
    assertThat(logged)
        .containsExactly("agent.ipc: Dropping events to 127.0.0.1:9: it does not read them");
  }

  @Test
  void aClientThatHasLeftIsNotReported() {
    queue.close();
    send();
    assertThat(logged).isEmpty();
  }
}
