package io.kserf.daemon.rpc;

import io.kserf.daemon.log.LogLine;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcResponse;
import java.util.function.Consumer;

/**
 * Sends log lines to the client of a {@code monitor} request. This class runs under the log's lock
 * and must not log, so it reports dropped lines in the stream itself.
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
    if (dropped > 0 && offer("(" + dropped + " lines were dropped: the reader was too slow)")) {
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
