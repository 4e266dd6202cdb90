package io.kserf.operator.agents;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A query that an agent has sent on behalf of the operator. It has its own connection, which is
 * closed when the query finishes. The number and size of stored answers are bounded. Thread-safe.
 */
public final class RunningQuery implements AutoCloseable {
  /** The maximum number of stored answers, which is as many as fit into a status. */
  static final int MAX_ANSWERS = 100;

  static final int MAX_ANSWER_BYTES = 32 << 10;

  private final RpcClient client;
  private final boolean answersWanted;

  private final SortedSet<String> expected;
  private final SortedSet<String> acked = new TreeSet<>(); // guarded by this, as are all below
  private final SortedSet<String> answered = new TreeSet<>();
  private final SortedMap<String, byte[]> answers = new TreeMap<>();
  private int answerBytes;
  private boolean truncated;
  private AgentSession.@Nullable Receipt receipt;
  private QueryProgress.State state = QueryProgress.State.RUNNING;

  private RunningQuery(RpcClient client, boolean answersWanted, Set<String> expected) {
    this.client = client;
    this.answersWanted = answersWanted;

    this.expected = new TreeSet<>(expected);
  }

  /**
   * Sends the query; returns when the agent has accepted it.
   *
   * @param client is closed when the query is over
   * @param expected names of the members that should acknowledge it
   * @throws io.kserf.rpc.RpcException if the agent refused it or did not answer
   */
  static RunningQuery start(
      RpcClient client,
      RpcQuery request,
      LongFunction<AgentSession.Receipt> receiptOf,
      Set<String> expected,
      Runnable ended) {
    var query = new RunningQuery(client, !request.event(), expected);
    client.query(request, query::received);
    var receipt = receiptOf.apply(client.lamportTime());
    synchronized (query) {
      query.receipt = receipt;
    }
    client.onClosed(
        _ -> {
          query.lost();
          ended.run();
        });
    query.closeIfOver();
    return query;
  }

  /** Which agent sent the query, and when. */
  public synchronized AgentSession.Receipt receipt() {
    return Objects.requireNonNull(receipt);
  }

  /** The responses so far. */
  public synchronized QueryProgress progress() {
    return new QueryProgress(state, expected, acked, answered, answers, truncated);
  }

  /** Stops waiting for answers. */
  @Override
  public void close() {
    end(QueryProgress.State.OVER);
    client.close();
  }

  private void received(RpcQueryRecord answer) {
    synchronized (this) {
      switch (answer) {
        case RpcQueryRecord.Ack(String from) -> acked.add(from);
        case RpcQueryRecord.Response(String from, byte[] payload) -> keep(from, payload);
        case RpcQueryRecord.Done() -> end(QueryProgress.State.OVER);
      }
      if (isComplete()) {
        end(QueryProgress.State.OVER);
      }
    }
    closeIfOver();
  }

  /** All responses may arrive before {@link #start} has read the Lamport time. */
  private void closeIfOver() {
    boolean isOver;
    synchronized (this) {
      isOver = state != QueryProgress.State.RUNNING && receipt != null;
    }
    if (isOver) {
      client.close();
    }
  }

  private synchronized void keep(String from, byte[] payload) {
    // The operator reads the answers of pods directly from their agents, which have them in full.
    if (!answered.add(from) || HandlerSync.isPodAnswers(payload)) {
      return;
    }
    if (answers.size() >= MAX_ANSWERS || answerBytes + payload.length > MAX_ANSWER_BYTES) {
      truncated = true;
      return;
    }
    answers.put(from, payload);
    answerBytes += payload.length;
  }

  /**
   * Whether all expected members have responded, so that the query can finish before its deadline.
   */
  private synchronized boolean isComplete() {
    return acked.containsAll(expected) && (!answersWanted || answered.containsAll(expected));
  }

  private void lost() {
    end(QueryProgress.State.LOST);
  }

  private synchronized void end(QueryProgress.State how) {
    if (state == QueryProgress.State.RUNNING) {
      state = how;
    }
  }
}
