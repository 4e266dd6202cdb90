package io.kserf.daemon.handler;

import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.serf.ClusterEvent;
import io.kserf.swim.msgpack.GoString;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/**
 * An event that this agent has received.
 *
 * @param id the id of its CloudEvent
 * @param time when this agent received it
 * @param namespace the Kubernetes namespace of an event that was not gossiped; empty otherwise
 */
record ReceivedEvent(ClusterEvent event, String id, Instant time, String namespace) {
  private static final int ID_BYTES = 16;

  /**
   * Converts a message from the operator. A query gets no responder, because the operator collects
   * the answers itself.
   */
  static ReceivedEvent of(HandlerSync.Message message, Instant now) {
    ClusterEvent event =
        message.isQuery()
            ? new ClusterEvent.Query(
                message.lamportTime(), message.name(), message.payload(), 0, _ -> {})
            : new ClusterEvent.User(
                message.lamportTime(), message.name(), message.payload(), message.coalesce());
    String id = message.namespace().isEmpty() ? idOf(event) : message.uid();
    return new ReceivedEvent(event, id, now, message.namespace());
  }

  /**
   * Serf identifies a user event by its Lamport time, name and payload, so all agents derive the
   * same id. Each agent observes member events for itself, so their ids are random.
   */
  static String idOf(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.User user ->
          digest("user", user.lamportTime(), user.name(), user.payload());
      case ClusterEvent.Query query ->
          digest("query", query.lamportTime(), query.name(), query.payload());
      case ClusterEvent.Members _ -> {
        byte[] random = new byte[ID_BYTES];
        ThreadLocalRandom.current().nextBytes(random);
        yield HexFormat.of().formatHex(random);
      }
    };
  }

  private static String digest(String kind, long lamportTime, String name, byte[] payload) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      digest.update(GoString.encode(kind + " " + lamportTime + " " + payload.length + " " + name));
      return HexFormat.of().formatHex(digest.digest(payload), 0, ID_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
