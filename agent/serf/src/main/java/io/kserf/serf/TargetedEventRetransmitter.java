package io.kserf.serf;

import io.kserf.serf.wire.QueryMessage;
import io.kserf.swim.instance.Swim;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * Retransmits events for some members until they are acknowledged. Gossip may miss a member, and an
 * ack is a single packet that can be lost. Therefore a target that has been alive since the event
 * was sent, and has not acknowledged it, gets the same bytes again, directly and marked as not to
 * be gossiped on. Members recognize the event by its time and ID, so none delivers it twice.
 * Kserf's members acknowledge it again.
 *
 * <p>The event is retransmitted after an eighth, three and seven eighths of the time that gossip
 * needs in a cluster of this size, and then at pauses that double, until the deadline for acks.
 */
final class TargetedEventRetransmitter {
  /** The most copies of one event at once, to avoid a flood if a whole cluster does not answer. */
  static final int MAX_COPIES = 256;

  private static final int FIRST_PAUSE_DIVISOR = 8;

  private final SerfContext context;
  private final Swim swim;
  private final SerfMemberTable table;
  private final QueryMatcher matcher;

  TargetedEventRetransmitter(
      SerfContext context, Swim swim, SerfMemberTable table, QueryMatcher matcher) {
    this.context = context;
    this.swim = swim;
    this.table = table;
    this.matcher = matcher;
  }

  /**
   * Starts to retransmit an event. The caller must pass all acks and responses to the returned
   * listener.
   *
   * @param spread how long gossip and the responses take
   * @param listener receives all acks and responses from the returned one
   */
  QueryListener start(QueryMessage event, Duration spread, QueryListener listener) {
    var ackListener = new AckListener(event, listener);
    var isTarget = matcher.forMembers(event);
    for (MemberRecord record : table.all()) {
      SerfMember member = record.member();
      if (member.status() == MemberStatus.ALIVE && isTarget.test(member)) {
        ackListener.missing.add(member.name());
      }
    }
    ackListener.retransmitAfter(spread.dividedBy(FIRST_PAUSE_DIVISOR));
    return ackListener;
  }

  /** The members that have not acknowledged one event. */
  private final class AckListener implements QueryListener {
    private final byte[] copy;
    private final QueryListener listener;
    private final SequencedSet<String> missing = new LinkedHashSet<>();
    private boolean isOver;

    AckListener(QueryMessage event, QueryListener listener) {
      this.copy = event.withoutBroadcast().encode();
      this.listener = listener;
    }

    void retransmitAfter(Duration pause) {
      context.after(pause, () -> retransmit(pause));
    }

    private void retransmit(Duration pause) {
      missing.removeIf(name -> !isAlive(name));
      if (isOver || missing.isEmpty()) {
        return;
      }
      for (String name : List.copyOf(missing).subList(0, Math.min(MAX_COPIES, missing.size()))) {
        MemberRecord record = table.find(name);
        if (record != null) {
          swim.sendUser(record.member().address(), copy);
          missing.addLast(name); // The others come first the next time.
        }
      }
      retransmitAfter(pause.multipliedBy(2));
    }

    /** A member that failed and came back has joined later, and gets no earlier events. */
    private boolean isAlive(String name) {
      MemberRecord record = table.find(name);
      return record != null && record.status() == MemberStatus.ALIVE;
    }

    @Override
    public void onAck(String from) {
      missing.remove(from);
      listener.onAck(from);
    }

    @Override
    public void onResponse(String from, byte[] payload) {
      listener.onResponse(from, payload);
    }

    @Override
    public void onDone() {
      isOver = true;
      listener.onDone();
    }
  }
}
