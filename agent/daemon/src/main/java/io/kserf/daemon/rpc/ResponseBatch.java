package io.kserf.daemon.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Collects the responses to a client that pipelines its requests, and sends them together, in
 * request order. Only the connection's own thread may use it.
 */
final class ResponseBatch {
  private static final int MAX_RESPONSES = 128;

  private final WriteQueue writeQueue;
  private final List<CompletableFuture<byte[]>> waiting = new ArrayList<>();
  private int bytes;

  ResponseBatch(WriteQueue writeQueue) {
    this.writeQueue = writeQueue;
  }

  void add(byte[] response) throws InterruptedException {
    if (response.length > WriteQueue.MAX_BATCH_BYTES - bytes) {
      send();
    }
    bytes += response.length;
    add(CompletableFuture.completedFuture(response));
  }

  /**
   * Adds a response that another thread is still computing.
   *
   * @param response must not complete exceptionally
   */
  void add(CompletableFuture<byte[]> response) throws InterruptedException {
    if (waiting.size() == MAX_RESPONSES) {
      send();
    }
    waiting.add(response);
  }

  /**
   * Sends all responses, after waiting for those that are still being computed. Call this method
   * before any slow operation.
   */
  void send() throws InterruptedException {
    if (!waiting.isEmpty()) {
      List<byte[]> responses = waiting.stream().map(CompletableFuture::join).toList();
      waiting.clear();
      bytes = 0;
      writeQueue.answer(WriteQueue.concatenate(responses));
    }
  }
}
