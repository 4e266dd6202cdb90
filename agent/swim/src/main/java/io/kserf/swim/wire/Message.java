package io.kserf.swim.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One message of memberlist, as carried by a packet or a stream, without any layer around it. Byte
 * arrays are shared, not to be changed; {@code null} stands for msgpack's nil where the format
 * distinguishes nil from empty. Numbers are unsigned 32 bit unless said otherwise. Source fields
 * are absent ({@code null}, {@code ""}, 0) from peers older than memberlist 0.2.
 */
public sealed interface Message {

  /**
   * Requests an ack. Ignored by a receiver with another name, unless {@code node} is empty.
   *
   * @param noPayload whether the ack needs no payload. HashiCorp's members do not know this field,
   *     and add their payload
   */
  record Ping(
      long seqNo,
      String node,
      byte @Nullable [] sourceAddr,
      int sourcePort,
      String sourceNode,
      boolean noPayload)
      implements Message {
    public Ping(
        long seqNo, String node, byte @Nullable [] sourceAddr, int sourcePort, String sourceNode) {
      this(seqNo, node, sourceAddr, sourcePort, sourceNode, false);
    }

    public Ping withoutPayload() {
      return new Ping(seqNo, node, sourceAddr, sourcePort, sourceNode, true);
    }
  }

  /** Requests the receiver to ping {@code target}. */
  record IndirectPing(
      long seqNo,
      byte @Nullable [] target,
      int port,
      String node,
      boolean nack,
      byte @Nullable [] sourceAddr,
      int sourcePort,
      String sourceNode)
      implements Message {}

  record Ack(long seqNo, byte @Nullable [] payload) implements Message {}

  /** The indirect ping was received, but the target has not answered. */
  record Nack(long seqNo) implements Message {}

  /**
   * {@code from} accuses {@code node}.
   *
   * @param port what {@code from} has seen of its port, which HashiCorp's members do not tell
   */
  record Suspect(long incarnation, String node, String from, PortState port) implements Message {
    public Suspect(long incarnation, String node, String from) {
      this(incarnation, node, from, PortState.UNKNOWN);
    }
  }

  /**
   * {@code node} is dead, or has left if it sends this itself ({@code from} equals {@code node}).
   *
   * @param port what its port did while it was suspect, which HashiCorp's members do not tell
   */
  record Dead(long incarnation, String node, String from, PortState port) implements Message {
    public Dead(long incarnation, String node, String from) {
      this(incarnation, node, from, PortState.UNKNOWN);
    }

    public boolean isLeave() {
      return from.equals(node);
    }
  }

  record Alive(
      long incarnation,
      String node,
      byte @Nullable [] addr,
      int port,
      byte @Nullable [] meta,
      byte @Nullable [] vsn)
      implements Message {}

  /** Opaque to membership. */
  record User(byte[] payload) implements Message {}

  /** The reason why a stream was rejected, as readable text. */
  record ErrorResponse(String error) implements Message {}

  /**
   * The whole state of one side of a push/pull.
   *
   * @param userState the delegate's; empty for none
   */
  record PushPull(boolean join, List<NodeState> nodes, byte[] userState) implements Message {}

  /**
   * An entry of a push/pull. {@code state} is memberlist's number, see {@link
   * io.kserf.swim.table.MemberState}.
   */
  record NodeState(
      String name,
      byte @Nullable [] addr,
      int port,
      byte @Nullable [] meta,
      long incarnation,
      int state,
      byte @Nullable [] vsn) {}
}
