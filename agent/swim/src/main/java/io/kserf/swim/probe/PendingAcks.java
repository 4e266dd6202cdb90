package io.kserf.swim.probe;

import io.kserf.swim.wire.Message;
import java.util.HashMap;
import java.util.Map;

/**
 * The pings that are waiting for an ack, by sequence number. An ack ends the wait, but a nack does
 * not. Unexpected acks are dropped.
 */
public final class PendingAcks {
  private static final long SEQUENCE_MASK = 0xffff_ffffL;

  private final Map<Long, Waiter> waiters = new HashMap<>();
  private long lastSeqNo;

  /** The sender of a ping. */
  interface Waiter {
    void onAck(Message.Ack ack, long arrivedNanos);

    default void onNack() {}
  }

  /** Registers a waiter and returns its new sequence number. */
  long register(Waiter waiter) {
    lastSeqNo = lastSeqNo + 1 & SEQUENCE_MASK;
    waiters.put(lastSeqNo, waiter);
    return lastSeqNo;
  }

  void forget(long seqNo) {
    waiters.remove(seqNo);
  }

  public void onAck(Message.Ack ack, long arrivedNanos) {
    Waiter waiter = waiters.remove(ack.seqNo());
    if (waiter != null) {
      waiter.onAck(ack, arrivedNanos);
    }
  }

  public void onNack(Message.Nack nack) {
    Waiter waiter = waiters.get(nack.seqNo());
    if (waiter != null) {
      waiter.onNack();
    }
  }
}
