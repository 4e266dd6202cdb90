package io.kserf.node;

import io.kserf.node.publishing.RelaySubscriber;
import io.kserf.node.publishing.Subscribers;
import io.kserf.serf.QueryParams;
import io.kserf.serf.SerfException;
import io.kserf.serf.query.QueryListener;
import io.kserf.swim.Log;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@linkplain Serf#query query} or a {@linkplain Serf#userEvent(String, byte[], QueryParams)
 * targeted event} that this member has sent. Replies arrive until the query's deadline, and you can
 * read them in several ways:
 *
 * <pre>{@code
 * query.await().texts()                           // all responses, at the deadline
 * query.await(List.of("web1", "web2"))            // as soon as these members have responded
 * query.result().thenAccept(result -> ...)        // without blocking
 * query.stream().filter(...).findFirst()          // one by one, as they arrive
 * query.subscribe(subscriber)                     // one by one, with back-pressure
 * }</pre>
 *
 * <p>Each of these methods starts with the first reply, no matter when you call it. At most one ack
 * and one response are recorded for each member. The sender cannot know which members will still
 * reply, so a query runs until its deadline unless you {@linkplain #close() close} it.
 *
 * <p>The query fails if the member stops before the deadline, or if the responses exceed {@value
 * #MAX_BYTES} bytes. Blocking calls then throw a {@link SerfException}, and subscribers receive
 * {@code onError} after the replies that have already arrived.
 *
 * <p>This class is thread-safe.
 */
public final class Query implements Flow.Publisher<QueryReply>, AutoCloseable {
  /** The maximum total size of the responses to one query. */
  public static final int MAX_BYTES = 64 << 20;

  private final String name;
  private final Subscribers<QueryReply> subscribers;
  private volatile long lamportTime;
  private volatile @Nullable SerfException failure;

  // Guarded by the list. Replies are never removed, so each reader proceeds at its own pace.
  private final List<QueryReply> replies = new ArrayList<>();
  private long bytes;
  private boolean ended;

  Query(String name) {
    this.name = name;
    // The queues need no limit of their own, because the size of the replies is limited.
    subscribers = new Subscribers<>("query " + name, Integer.MAX_VALUE, Log.silent());
  }

  Query sentAt(long time) {
    lamportTime = time;
    return this;
  }

  /** Returns the Lamport time with which members receive this query or event. */
  public long lamportTime() {
    return lamportTime;
  }

  /**
   * Returns the listener that collects the replies on the event loop.
   *
   * @param isStopping reports whether the member is stopping, which ends the query prematurely
   */
  QueryListener listener(BooleanSupplier isStopping) {
    return new QueryListener() {
      @Override
      public void onAck(String from) {
        add(new QueryReply.Ack(from), 0);
      }

      @Override
      public void onResponse(String from, byte[] payload) {
        add(new QueryReply.Response(from, payload), payload.length);
      }

      @Override
      public void onDone() {
        end(
            isStopping.getAsBoolean()
                ? new SerfException("the member stopped before the query was complete")
                : null);
      }
    };
  }

  private void add(QueryReply reply, int size) {
    synchronized (replies) {
      bytes += size;
      if (bytes > MAX_BYTES) {
        String message =
            "the responses to query '%s' exceed %d bytes (query fewer members, or send smaller responses)";
        end(new SerfException(message.formatted(name, MAX_BYTES)));
      } else if (!ended) {
        replies.add(reply);
        replies.notifyAll();
        subscribers.offer(reply);
      }
    }
  }

  private void end(@Nullable SerfException cause) {
    synchronized (replies) {
      if (!ended) {
        ended = true;
        failure = cause;
        replies.notifyAll();
        subscribers.close();
      }
    }
  }

  /** Waits for the reply at {@code index} and returns it, or null if the query ends first. */
  private @Nullable QueryReply awaitReply(int index) {
    synchronized (replies) {
      try {
        while (index >= replies.size() && !ended) {
          replies.wait();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new SerfException("interrupted while waiting for replies to query '" + name + "'", e);
      }
      if (index >= replies.size() && failure != null) {
        // Wrap the failure, whose stack trace shows the event loop instead of the caller.
        throw new SerfException(String.valueOf(failure.getMessage()), failure);
      }
      return index < replies.size() ? replies.get(index) : null;
    }
  }

  /**
   * Calls the subscriber on a virtual thread, one reply at a time, and completes it at the
   * deadline. The subscriber may block.
   */
  @Override
  public void subscribe(Flow.Subscriber<? super QueryReply> subscriber) {
    synchronized (replies) {
      subscribers.add(new RelaySubscriber<>(subscriber, Optional::of, () -> failure), replies);
    }
  }

  /**
   * Returns the replies in order of arrival. Operations on the stream block until the next reply
   * arrives, and the stream ends at the deadline.
   */
  public Stream<QueryReply> stream() {
    return Stream.iterate(0, i -> awaitReply(i) != null, i -> i + 1).map(this::awaitReply);
  }

  /** Blocks until the deadline, and returns all replies. */
  public QueryResult await() {
    return QueryResult.of(stream().toList());
  }

  /**
   * Blocks until all of the given members have responded, or until the deadline. The result
   * contains all replies that have arrived by then, including those from other members.
   *
   * @param members member names, for example those that {@link QueryParams#tag} selects
   */
  public QueryResult await(Collection<String> members) {
    return await(members, QueryReply.Response.class);
  }

  /** Like {@link #await(Collection)}, but waits for acks instead of responses. */
  public QueryResult awaitAcks(Collection<String> members) {
    return await(members, QueryReply.Ack.class);
  }

  private QueryResult await(Collection<String> members, Class<? extends QueryReply> kind) {
    var missing = new HashSet<>(members);
    var received = new ArrayList<QueryReply>();
    while (!missing.isEmpty() && awaitReply(received.size()) instanceof QueryReply reply) {
      received.add(reply);
      if (kind.isInstance(reply)) {
        missing.remove(reply.from());
      }
    }
    return QueryResult.of(received);
  }

  /**
   * Returns a future that completes on a virtual thread at the deadline. Cancelling the future does
   * not end the query.
   */
  public CompletableFuture<QueryResult> result() {
    return CompletableFuture.supplyAsync(this::await, Thread::startVirtualThread);
  }

  /** Ends the query and drops later replies. Has no effect if the query has already ended. */
  @Override
  public void close() {
    end(null);
  }
}
