package io.kserf.cli.messages;

import io.kserf.cli.command.CommandException;
import io.kserf.cli.terminal.Interrupts;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/**
 * Passes the acks and responses of a query from the connection's thread to the command's thread,
 * until the query ends, the user interrupts it, or the connection is closed.
 */
final class ResponseQueue {
  private final BlockingQueue<RpcQueryRecord> records = new LinkedBlockingQueue<>();

  /** False if the user interrupted the query. Fails if the connection was lost. */
  private final CompletableFuture<Boolean> finished = new CompletableFuture<>();

  private final String errorPrefix;

  /**
   * Sends the query.
   *
   * @param errorPrefix the start of the message if the query fails
   */
  ResponseQueue(RpcQuery query, RpcClient client, Interrupts interrupts, String errorPrefix) {
    this.errorPrefix = errorPrefix;
    var _ = finished.whenComplete((_, _) -> records.add(new RpcQueryRecord.Done()));
    client.onClosed(finished::completeExceptionally);
    try {
      client.query(query, this::add);
    } catch (RpcException e) {
      throw CommandException.of(errorPrefix, e);
    }
    interrupts.onInterrupt(() -> finished.complete(false));
  }

  // As in Serf's command line, a record without a sender also ends the query.
  private void add(RpcQueryRecord record) {
    switch (record) {
      case RpcQueryRecord.Ack ack when !ack.from().isEmpty() -> records.add(ack);
      case RpcQueryRecord.Response response when !response.from().isEmpty() ->
          records.add(response);
      default -> finished.complete(true);
    }
  }

  /**
   * Waits for the next ack or response. Returns nothing when the query has ended or was
   * interrupted.
   *
   * @throws CommandException if the connection was lost
   */
  Optional<RpcQueryRecord> next() {
    try {
      RpcQueryRecord record = records.take();
      if (!(record instanceof RpcQueryRecord.Done)) {
        return Optional.of(record);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      finished.complete(false);
    }
    if (finished.isCompletedExceptionally()
        && finished.exceptionNow() instanceof RpcException reason) {
      throw CommandException.of(errorPrefix, reason);
    }
    return Optional.empty();
  }

  /** Passes on all records. Returns false if the user interrupted the query. */
  boolean forEach(Consumer<RpcQueryRecord> receiver) {
    for (var record = next(); record.isPresent(); record = next()) {
      receiver.accept(record.get());
    }
    return finished.join();
  }
}
