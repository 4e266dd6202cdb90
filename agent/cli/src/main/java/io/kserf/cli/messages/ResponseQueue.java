package io.kserf.cli.messages;

import io.kserf.cli.terminal.Interrupts;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Passes the answers to a query from the connection's thread to the command's thread, until the
 * query is done, the user interrupts it, or the connection is closed.
 */
final class ResponseQueue {
  /** Why the answers ended. */
  enum End {
    DONE,
    INTERRUPTED,
    CONNECTION_LOST
  }

  private sealed interface Item {
    record Answer(RpcQueryRecord answer) implements Item {}

    record Ended(End end) implements Item {}
  }

  private final BlockingQueue<Item> items = new LinkedBlockingQueue<>();

  private ResponseQueue() {}

  /** Sends the query. */
  static ResponseQueue send(RpcQuery query, RpcClient client, Interrupts interrupts) {
    var queue = new ResponseQueue();
    client.onClosed(() -> queue.items.add(new Item.Ended(End.CONNECTION_LOST)));
    client.query(query, answer -> queue.items.add(item(answer)));
    interrupts.onInterrupt(() -> queue.items.add(new Item.Ended(End.INTERRUPTED)));
    return queue;
  }

  /** Blocks until the end. */
  End forEach(Consumer<RpcQueryRecord> answers) {
    return until(
        answer -> {
          answers.accept(answer);
          return false;
        });
  }

  /** Blocks until {@code enough} accepts an answer, which counts as done, or until the end. */
  End until(Predicate<RpcQueryRecord> enough) {
    try {
      while (true) {
        switch (items.take()) {
          case Item.Answer(RpcQueryRecord answer) -> {
            if (enough.test(answer)) {
              return End.DONE;
            }
          }
          case Item.Ended(End end) -> {
            return end;
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return End.INTERRUPTED;
    }
  }

  // An answer without a sender ends a query as well, as in Serf's own command line.
  private static Item item(RpcQueryRecord answer) {
    boolean ends =
        switch (answer) {
          case RpcQueryRecord.Ack(String from) -> from.isEmpty();
          case RpcQueryRecord.Response response -> response.from().isEmpty();
          case RpcQueryRecord.Done() -> true;
        };
    return ends ? new Item.Ended(End.DONE) : new Item.Answer(answer);
  }
}
