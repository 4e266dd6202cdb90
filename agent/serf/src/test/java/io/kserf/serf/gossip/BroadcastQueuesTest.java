package io.kserf.serf.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.Observations;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.swim.ManualTime;
import io.kserf.swim.runtime.TransmitRound;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BroadcastQueuesTest {
  private final ManualTime timers = new ManualTime();
  private final Observations seen = new Observations();
  private final SerfContext context =
      new SerfContext(
          SerfEngineConfig.library(Map.of()), "self", timers, seen, seen, new SplittableRandom(7));
  private int queued;
  private long turns;
  private final BroadcastQueues broadcastQueues =
      new BroadcastQueues(context, () -> 4, false, () -> queued++, () -> 1390);

  private List<byte[]> take(BroadcastQueues from, int limit) {
    return from.take(TransmitRound.ofAll(++turns), 3, limit);
  }

  @Test
  void intentsGoBeforeQueriesAndQueriesBeforeEvents() {
    byte[] event = new byte[] {3, 0, 0};
    byte[] query = new byte[] {4, 0};
    byte[] intent = new byte[] {1};
    broadcastQueues.addEvent(event);
    broadcastQueues.addQuery(query);
    broadcastQueues.addIntent(intent);

    assertThat(take(broadcastQueues, 100)).containsExactly(intent, query, event);
  }

  @Test
  void withFairQueueingNoKindStarvesAnother() {
    var fair = new BroadcastQueues(context, () -> 4, true, () -> {}, () -> 1390);
    byte[] query = new byte[40];
    byte[] event = new byte[41];
    fair.addQuery(query);
    fair.addEvent(event);
    var sent = new ArrayList<byte[]>();
    for (int packet = 0; packet < 3; packet++) {
      flood(fair);
      sent.addAll(take(fair, 100));
    }

    assertThat(sent).contains(query, event);
  }

  @Test
  void withoutFairQueueingIntentsMayFillEveryPacket() {
    byte[] event = new byte[41];
    broadcastQueues.addEvent(event);
    for (int packet = 0; packet < 20; packet++) {
      flood(broadcastQueues);
      assertThat(take(broadcastQueues, 100)).doesNotContain(event);
    }
  }

  /** Queues more intents than fit into a packet of 100 bytes. */
  private static void flood(BroadcastQueues broadcastQueues) {
    for (int i = 0; i < 10; i++) {
      broadcastQueues.addIntent(new byte[20]);
    }
  }

  @Test
  void eachQueuedMessageIsReported() {
    broadcastQueues.addIntent(new byte[1]);
    broadcastQueues.addQuery(new byte[1]);
    broadcastQueues.addEvent(new byte[1]);

    assertThat(queued).isEqualTo(3);
  }

  @Test
  void anEagerRoundSkipsMessagesThatWereSent() {
    byte[] old = new byte[] {1};
    byte[] fresh = new byte[] {2};
    broadcastQueues.addIntent(old);
    take(broadcastQueues, 100);
    broadcastQueues.addEvent(fresh);

    assertThat(broadcastQueues.take(new TransmitRound(++turns, 1), 3, 100)).containsExactly(fresh);
    assertThat(broadcastQueues.take(new TransmitRound(++turns, 2), 3, 100))
        .containsExactly(old, fresh);
  }

  @Test
  void eachMessageCostsItsLengthAndTheOverhead() {
    broadcastQueues.addIntent(new byte[10]);
    broadcastQueues.addQuery(new byte[10]);
    broadcastQueues.addEvent(new byte[10]);

    assertThat(take(broadcastQueues, 38)).hasSize(2);
    assertThat(take(broadcastQueues, 39)).hasSize(3);
    assertThat(take(broadcastQueues, 12)).isEmpty();
  }

  @Test
  void aSmallMessageOfALaterKindFillsTheSpaceThatIsLeft() {
    broadcastQueues.addIntent(new byte[50]);
    broadcastQueues.addEvent(new byte[5]);

    assertThat(take(broadcastQueues, 20)).containsExactly(new byte[5]);
  }

  @Test
  void whatIsTakenIsSampled() {
    broadcastQueues.addIntent(new byte[10]);

    take(broadcastQueues, 100);

    assertThat(seen.samples.get("serf.msgs.sent")).containsExactly(10.0);
  }

  @Test
  void anIntentCompletesWhenItWasSentOftenEnough() {
    var finished = new AtomicInteger();
    broadcastQueues.addIntent(new JoinIntent(1, "web"), finished::incrementAndGet);

    for (int i = 0; i < 4; i++) {
      timers.advance(Duration.ZERO);
      assertThat(finished).hasValue(0);
      assertThat(take(broadcastQueues, 100)).hasSize(1);
    }
    assertThat(finished).as("not from within a gossip tick").hasValue(0);
    timers.advance(Duration.ZERO);

    assertThat(finished).hasValue(1);
    assertThat(take(broadcastQueues, 100)).isEmpty();
  }

  @Test
  void theDepthOfEachQueueIsSampledEveryHalfMinute() {
    broadcastQueues.start();
    broadcastQueues.addIntent(new byte[1]);

    timers.advance(Duration.ofSeconds(61));

    assertThat(seen.samples.get("serf.queue.Intent")).containsExactly(1.0, 1.0);
    assertThat(seen.samples.get("serf.queue.Query")).containsExactly(0.0, 0.0);
    assertThat(seen.samples.get("serf.queue.Event")).containsExactly(0.0, 0.0);
  }

  @Test
  void aDeepQueueCausesAWarning() {
    broadcastQueues.start();
    for (int i = 0; i < 128; i++) {
      broadcastQueues.addEvent(new byte[1]);
    }

    timers.advance(Duration.ofSeconds(30));

    assertThat(seen.log).containsExactly("[WARN] serf: Event queue depth: 128");
  }

  @Test
  void aFloodDoesNotGrowAQueueWithoutBound() {
    for (int i = 0; i < 5000; i++) {
      broadcastQueues.addEvent(new byte[1]);
    }

    assertThat(broadcastQueues.depths(0).events()).isEqualTo(4096);
    assertThat(seen.log)
        .isEqualTo(
            List.of("[WARN] serf: Event queue depth exceeds limit (4096), dropping messages!"));
  }

  @Test
  void aMessageThatFitsIntoNoPacketIsNotQueued() {
    broadcastQueues.addEvent(new byte[1_391]);

    assertThat(broadcastQueues.depths(0).events()).isZero();
  }
}
