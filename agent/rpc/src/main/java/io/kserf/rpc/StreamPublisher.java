package io.kserf.rpc;

import io.kserf.rpc.protocol.RpcQueryRecord;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Adapts a stream, monitor or query to {@link Flow}. The connection's reader never waits for a
 * subscriber. If a subscriber falls too far behind, its subscription fails, because a gap that it
 * does not notice would be worse.
 *
 * @param start sends the request, once for each subscriber
 */
record StreamPublisher<T>(Function<Consumer<T>, StreamSubscription> start)
    implements Flow.Publisher<T> {
  /** How many records may wait for a subscriber. */
  static final int CAPACITY = 1024;

  @Override
  public void subscribe(Flow.Subscriber<? super T> subscriber) {
    var queue = new SubmissionPublisher<T>(Thread::startVirtualThread, CAPACITY);
    var relay = new Relay<T>(subscriber);
    queue.subscribe(relay);
    try {
      StreamSubscription stream = start.apply(record -> offer(record, queue, relay));
      Thread follower = Thread.startVirtualThread(() -> follow(stream, queue));
      relay.cancelled.thenRun(follower::interrupt);
    } catch (RpcException e) {
      queue.closeExceptionally(e);
    }
  }

  private void offer(T record, SubmissionPublisher<T> queue, Relay<T> relay) {
    if (!(record instanceof RpcQueryRecord.Done)
        && !queue.isClosed()
        && queue.offer(record, null) < 0) {
      queue.closeExceptionally(
          RpcException.failure(
              "a subscriber fell %d records behind".formatted(CAPACITY),
              "records were lost: consume them faster, and subscribe again",
              null));
      relay.cancelled.complete(true);
    }
  }

  /** Waits for the end of the stream and reports it. An interrupt stops the stream. */
  private void follow(StreamSubscription stream, SubmissionPublisher<T> queue) {
    try {
      stream.awaitStart().end().get();
      queue.close();
    } catch (RpcException e) {
      queue.closeExceptionally(e);
    } catch (ExecutionException e) {
      queue.closeExceptionally(stream.end().exceptionNow());
    } catch (InterruptedException e) {
      stream.stop();
    }
  }

  /** Forwards to a subscriber, and detects when it cancels or throws. */
  private static final class Relay<T> implements Flow.Subscriber<T> {
    private final Flow.Subscriber<? super T> subscriber;
    private final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();

    Relay(Flow.Subscriber<? super T> subscriber) {
      this.subscriber = subscriber;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscriber.onSubscribe(
          new Flow.Subscription() {
            @Override
            public void request(long n) {
              subscription.request(n);
            }

            @Override
            public void cancel() {
              subscription.cancel();
              cancelled.complete(true);
            }
          });
    }

    @Override
    public void onNext(T item) {
      subscriber.onNext(item);
    }

    /** The queue also calls this method if the subscriber throws. */
    @Override
    public void onError(Throwable cause) {
      cancelled.complete(true);
      subscriber.onError(cause);
    }

    @Override
    public void onComplete() {
      subscriber.onComplete();
    }
  }
}
