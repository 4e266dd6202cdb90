package io.kserf.node.publishing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.node.RecordedLog;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@Order(1)
class EventDispatcherTest {
  private final RecordedLog log = new RecordedLog();
  private final EventDispatcher events = new EventDispatcher("web1", Runnable::run, log);

  private static ClusterEvent event(int number) {
    return new ClusterEvent.User(number, "e", new byte[0], false);
  }

  private static int number(ClusterEvent event) {
    return (int) ((ClusterEvent.User) event).lamportTime();
  }

  @Test
  void everySubscriberGetsEveryEventInOrderAndThenTheEnd() throws Exception {
    List<Integer> one = Collections.synchronizedList(new ArrayList<>());
    List<Integer> other = Collections.synchronizedList(new ArrayList<>());
    CompletableFuture<Void> first = events.subscribe(event -> one.add(number(event)));
    CompletableFuture<Void> second = events.subscribe(event -> other.add(number(event)));

    IntStream.range(0, 1000).forEach(i -> events.publish(event(i)));
    events.close();

    first.get(1, TimeUnit.MINUTES);
    second.get(1, TimeUnit.MINUTES);
    assertThat(one).isEqualTo(IntStream.range(0, 1000).boxed().toList()).isEqualTo(other);
  }

  @Test
  void aSlowSubscriberGetsAnErrorWhileOthersGoOn() throws Exception {
    var gate = new CountDownLatch(1);
    CompletableFuture<Void> slow =
        events.subscribe(
            event -> {
              try {
                gate.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    var seen = new LinkedBlockingQueue<Integer>();
    CompletableFuture<Void> quick = events.subscribe(event -> seen.add(number(event)));

    for (int i = 0; i < EventDispatcher.BACKLOG + 2; i++) {
      events.publish(event(i));
      assertThat(seen.poll(1, TimeUnit.MINUTES)).isEqualTo(i);
    }
    gate.countDown();

    await().until(slow::isCompletedExceptionally);
    assertThat(slow.handle((none, e) -> e).get(1, TimeUnit.MINUTES))
        .isInstanceOfAny(SerfException.class, CompletionException.class)
        .hasMessageContaining("fell 1024 events behind");
    await().until(() -> log.lines().size() == 1);
    assertThat(log.lines().getFirst())
        .startsWith("WARN kserf: a subscriber to the events of web1 was dropped");
    assertThat(quick).isNotDone();
  }

  @Test
  void subscribersAreWokenAfterABurstOrInTheMiddleOfALongOne() {
    var later = new ArrayDeque<Runnable>();
    var gathered = new EventDispatcher("web1", later::add, log);
    List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
    gathered.subscribe(event -> seen.add(number(event)));
    IntStream.range(0, 64).forEach(i -> gathered.publish(event(i)));
    await().until(() -> seen.size() == 64);

    gathered.publish(event(64));
    later.forEach(Runnable::run);
    await().until(() -> seen.size() == 65);
    assertThat(later).hasSize(2);
  }

  @Test
  void aSubscriberThatThrowsIsLoggedAndGetsNoMoreEvents() {
    List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
    CompletableFuture<Void> subscription =
        events.subscribe(
            event -> {
              seen.add(number(event));
              throw new IllegalStateException("a defect of the application");
            });

    events.publish(event(1));
    await().until(subscription::isCompletedExceptionally);
    events.publish(event(2));

    assertThat(seen).containsExactly(1);
    await().until(() -> log.lines().size() == 1);
    assertThat(log.lines().getFirst())
        .startsWith(
            "ERR kserf: a subscriber to the events of web1 threw an exception and was removed:")
        .contains("a defect of the application");
  }

  @Test
  void aSubscriberThatRequestsNothingGetsAnErrorAsWell() {
    var failure = new CompletableFuture<Throwable>();
    events.subscribe(
        new Flow.Subscriber<ClusterEvent>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {}

          @Override
          public void onNext(ClusterEvent event) {
            failure.completeExceptionally(new AssertionError("it asked for nothing"));
          }

          @Override
          public void onError(Throwable cause) {
            failure.complete(cause);
          }

          @Override
          public void onComplete() {}
        });

    IntStream.rangeClosed(0, EventDispatcher.BACKLOG).forEach(i -> events.publish(event(i)));

    await().until(failure::isDone);
    assertThat(failure.join()).isInstanceOf(SerfException.class);
  }

  @Test
  void aCancelledSubscriberGetsNothingMore() {
    List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
    CompletableFuture<Void> subscription = events.subscribe(event -> seen.add(number(event)));
    events.publish(event(1));
    await().until(() -> seen.size() == 1);

    subscription.cancel(false);
    IntStream.range(0, 3 * EventDispatcher.BACKLOG).forEach(i -> events.publish(event(i)));

    assertThat(seen).containsExactly(1);
    assertThat(log.lines()).isEmpty();
  }

  @Test
  void aSubscriberThatCancelsItselfGetsNothingMoreAndIsNotLogged() {
    List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
    var cancelled = new CountDownLatch(1);
    events.subscribe(
        new Flow.Subscriber<ClusterEvent>() {
          private Flow.Subscription subscription;

          @Override
          public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            given.request(Long.MAX_VALUE);
          }

          @Override
          public void onNext(ClusterEvent event) {
            seen.add(number(event));
            subscription.cancel();
            cancelled.countDown();
          }

          @Override
          public void onError(Throwable cause) {
            seen.add(-1);
          }

          @Override
          public void onComplete() {
            seen.add(-2);
          }
        });
    events.publish(event(1));
    await().until(() -> cancelled.getCount() == 0);

    IntStream.range(0, 3 * EventDispatcher.BACKLOG).forEach(i -> events.publish(event(i)));
    events.close();

    assertThat(seen).containsExactly(1);
    assertThat(log.lines()).isEmpty();
  }

  @Test
  void theFirstSubscriberGetsTheEventsBeforeItsSubscription() {
    List<Integer> first = Collections.synchronizedList(new ArrayList<>());
    List<Integer> second = Collections.synchronizedList(new ArrayList<>());
    events.publish(event(1));

    events.subscribe(event -> first.add(number(event)));
    events.subscribe(event -> second.add(number(event)));
    events.publish(event(2));

    await().untilAsserted(() -> assertThat(first).containsExactly(1, 2));
    await().untilAsserted(() -> assertThat(second).containsExactly(2));
  }

  @Test
  void tooManyEventsBeforeTheFirstSubscriberAreAllDropped() {
    IntStream.rangeClosed(0, EventDispatcher.MAX_EARLY_EVENTS)
        .forEach(i -> events.publish(event(i)));
    List<Integer> seen = Collections.synchronizedList(new ArrayList<>());

    events.subscribe(event -> seen.add(number(event)));
    events.publish(event(1000));

    await().untilAsserted(() -> assertThat(seen).containsExactly(1000));
  }

  @Test
  void aSubscriptionAfterTheEndCompletesAtOnce() throws Exception {
    events.close();

    events.subscribe(event -> {}).get(1, TimeUnit.MINUTES);
  }
}
