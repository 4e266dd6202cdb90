package io.kserf.daemon.rpc;

import io.kserf.node.QueryReply;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Flow;

/** Sends the replies to a client's query to that client. Never blocks. */
final class QueryReplyStream implements Flow.Subscriber<QueryReply> {
  private final long seq;
  private final WriteQueue.StreamQueue stream;
  private final Set<QueryReplyStream> openQueries;
  private volatile Optional<Flow.Subscription> replies = Optional.empty();

  /**
   * @param openQueries the set to which this stream belongs until the query ends
   */
  QueryReplyStream(long seq, WriteQueue.StreamQueue stream, Set<QueryReplyStream> openQueries) {
    this.seq = seq;
    this.stream = stream;
    this.openQueries = openQueries;
    openQueries.add(this);
  }

  /** Called when the client has disconnected. */
  void cancel() {
    openQueries.remove(this);
    replies.ifPresent(Flow.Subscription::cancel);
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    replies = Optional.of(subscription);
    // The write queue drops the replies that a slow client does not read, as Serf does.
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(QueryReply reply) {
    stream.offer(
        encoded(
            switch (reply) {
              case QueryReply.Ack(var from) -> new RpcQueryRecord.Ack(from);
              case QueryReply.Response(var from, var payload) ->
                  new RpcQueryRecord.Response(from, payload);
            }));
  }

  /**
   * Called when the member has stopped. The final record is not sent, so that incomplete replies do
   * not look complete.
   */
  @Override
  public void onError(Throwable cause) {
    openQueries.remove(this);
  }

  @Override
  public void onComplete() {
    openQueries.remove(this);
    stream.end(encoded(new RpcQueryRecord.Done()));
  }

  private byte[] encoded(RpcQueryRecord answer) {
    return RpcEncoder.response(seq, "", answer);
  }
}
