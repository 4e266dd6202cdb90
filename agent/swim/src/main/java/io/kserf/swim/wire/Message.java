package io.kserf.swim.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A memberlist message, without the layers of the packet or stream that carries it. Byte arrays are
 * shared and must not be modified. {@code null} represents msgpack's nil where the format
 * distinguishes nil from empty. Numbers are unsigned 32-bit values unless stated otherwise. Peers
 * older than memberlist 0.2 omit the source fields, which are then {@code null}, {@code ""} and 0.
 */
public sealed interface Message {

  /**
   * Requests an ack. A receiver with a different name ignores the ping unless {@code node} is
   * empty.
   *
   * @param noPayload whether the ack can omit its payload. HashiCorp's members ignore this field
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

  /** Requests that the receiver ping {@code target}. */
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
   * Reports that {@code from} suspects {@code node}.
   *
   * @param port the port state that {@code from} observed. HashiCorp's members do not report it
   */
  record Suspect(long incarnation, String node, String from, PortState port) implements Message {
    public Suspect(long incarnation, String node, String from) {
      this(incarnation, node, from, PortState.UNKNOWN);
    }
  }

  /**
   * Reports that {@code node} is dead, or that it has left if {@code from} equals {@code node}.
   *
   * @param port the port state during the suspicion. HashiCorp's members do not report it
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

  /** A message of the delegate, which SWIM does not interpret. */
  record User(byte[] payload) implements Message {}

  /** The reason why a stream was rejected, as readable text. */
  record ErrorResponse(String error) implements Message {}

  /**
   * The full state of one side of a push/pull.
   *
   * @param userState the delegate's state, or an empty array for none
   */
  record PushPull(boolean join, List<NodeState> nodes, byte[] userState) implements Message {}

  /** An entry of a push/pull. {@code state} is the ordinal of a {@code MemberState}. */
  record NodeState(
      String name,
      byte @Nullable [] addr,
      int port,
      byte @Nullable [] meta,
      long incarnation,
      int state,
      byte @Nullable [] vsn) {}
}
