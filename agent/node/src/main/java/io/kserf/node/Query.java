package io.kserf.node;

import io.kserf.serf.QueryParams;
import io.kserf.serf.SerfException;
import io.kserf.serf.query.QueryListener;
import java.util.Collection;
import java.util.HashSet;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A query that this member has sent to the cluster, see {@link Serf#query}, or an event that it has
 * sent to some members, see {@link Serf#userEvent(String, byte[], QueryParams)}. Replies arrive
 * until its deadline. There are several ways to read them:
 *
 * <pre>{@code
 * query.await().texts()                           // all of them, at the deadline
 * query.await(List.of("web1", "web2"))            // or as soon as these have responded
 * query.result().thenAccept(result -> ...)        // without waiting
 * query.stream().filter(...).findFirst()          // one by one, as they come
 * query.subscribe(subscriber)                     // the same, with back-pressure
 * }</pre>
 *
 * <p>Each of these begins with the first reply, however late it is called, so no reply is lost. At
 * most one ack and one response of each member are counted. It is not known which members will
 * still reply, so a query ends at its deadline; {@link #close()} ends it earlier.
 *
 * <p>If the member stops before the deadline, or the responses exceed {@value #MAX_BYTES} bytes,
 * the query fails: calls that wait throw a {@link SerfException}, and subscribers get {@code
 * onError} after the replies that arrived before.
 *
 * <p>Any thread may call.
 */
public final class Query implements Flow.Publisher<QueryReply>, AutoCloseable {
  /** Bytes of all responses to one query. */
  public static final int MAX_BYTES = 64 << 20;

  private final QueryReplies replies;
  private volatile long lamportTime;

  Query(String name) {
    replies = new QueryReplies(name, MAX_BYTES);
  }

  void sentAt(long time) {
    lamportTime = time;
  }

  /** The Lamport time with which members receive this query or event. */
  public long lamportTime() {
    return lamportTime;
  }

  /**
   * Collects the replies, on the loop.
   *
   * @param isStopping whether the query ends because the member stops, and not at its deadline
   */
  QueryListener listener(BooleanSupplier isStopping) {
    return new QueryListener() {
      @Override
      public void onAck(String from) {
        replies.add(new QueryReply.Ack(from));
      }

      @Override
      public void onResponse(String from, byte[] payload) {
        replies.add(new QueryReply.Response(from, payload));
      }

      @Override
      public void onDone() {
        if (isStopping.getAsBoolean()) {
          replies.fail("the member has stopped before the end of the query");
        } else {
          replies.end();
        }
      }
    };
  }

  /**
   * Each subscriber is called on a virtual thread, one reply at a time, and may block; {@code
   * onComplete} follows at the deadline.
   */
  @Override
  public void subscribe(Flow.Subscriber<? super QueryReply> subscriber) {
    replies.subscribe(subscriber);
  }

  /**
   * The replies in the order of arrival. Operations on the stream block until the next one arrives;
   * it ends at the deadline.
   */
  public Stream<QueryReply> stream() {
    return StreamSupport.stream(new Replies(), false);
  }

  /** Blocks until the deadline. */
  public QueryResult await() {
    int count = 0;
    while (replies.await(count) != null) {
      count++;
    }
    return QueryResult.of(replies.first(count));
  }

  /**
   * Blocks until each of these members has responded, or until the deadline. The result contains
   * all replies that arrived by then, also those of other members.
   *
   * @param members names, for instance those in {@link Serf#members()} that {@link QueryParams#tag}
   *     selects
   */
  public QueryResult await(Collection<String> members) {
    return await(members, QueryReply.Response.class);
  }

  /** As {@link #await(Collection)}, but for acks. */
  public QueryResult awaitAcks(Collection<String> members) {
    return await(members, QueryReply.Ack.class);
  }

  private QueryResult await(Collection<String> members, Class<? extends QueryReply> kind) {
    var missing = new HashSet<>(members);
    int count = 0;
    while (!missing.isEmpty()) {
      QueryReply reply = replies.await(count);
      if (reply == null) {
        break;
      }
      count++;
      if (kind.isInstance(reply)) {
        missing.remove(reply.from());
      }
    }
    return QueryResult.of(replies.first(count));
  }

  /** Completes at the deadline, on a virtual thread. Cancelling it does not end the query. */
  public CompletableFuture<QueryResult> result() {
    return CompletableFuture.supplyAsync(this::await, Thread::startVirtualThread);
  }

  /** Ends the query now: later replies are dropped. Idempotent; not needed after the deadline. */
  @Override
  public void close() {
    replies.end();
  }

  /** Waits for each reply in turn. */
  private final class Replies extends Spliterators.AbstractSpliterator<QueryReply> {
    private int nextIndex;

    Replies() {
      super(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL);
    }

    @Override
    public boolean tryAdvance(Consumer<? super QueryReply> action) {
      QueryReply reply = replies.await(nextIndex);
      if (reply == null) {
        return false;
      }
      nextIndex++;
      action.accept(reply);
      return true;
    }
  }
}
