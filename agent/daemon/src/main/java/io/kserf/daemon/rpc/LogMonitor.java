package io.kserf.daemon.rpc;

import io.kserf.daemon.log.LogLine;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcResponse;
import java.util.function.Consumer;

/**
 * Sends the lines of the log that a {@code monitor} request asked for to its client. Called under
 * the log's own lock, so it must not log: the stream itself reports dropped lines.
 */
final class LogMonitor implements Consumer<LogLine> {
  private final long seq;
  private final WriteQueue.StreamQueue stream;
  private long dropped;

  LogMonitor(long seq, WriteQueue.StreamQueue stream) {
    this.seq = seq;
    this.stream = stream;
  }

  /** Never blocks. */
  @Override
  public void accept(LogLine line) {
    if (dropped > 0 && offer("(" + dropped + " lines were dropped: they were not read)")) {
      dropped = 0;
    }
    if (!offer(line.text())) {
      dropped++;
    }
  }

  private boolean offer(String text) {
    return stream.offer(RpcEncoder.response(seq, "", new RpcResponse.LogLine(text)));
  }
}
