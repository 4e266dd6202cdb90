package io.kserf.serf.query;

import static java.util.Objects.requireNonNull;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.serf.membership.MemberRecord;
import io.kserf.serf.membership.SerfMemberTable;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.swim.instance.Swim;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Predicate;

/**
 * Retransmits one targeted event until every target has acknowledged it. Gossip can miss a member,
 * and an ack is a single packet that can be lost. A target that has stayed alive but has not
 * acknowledged the event therefore gets a direct copy, marked so that it is not rebroadcast.
 * Receivers recognize the copy by its time and ID and do not deliver it twice. Kserf members
 * acknowledge it again.
 *
 * <p>Copies are sent after 1/8, 3/8 and 7/8 of the time that gossip needs in a cluster of this
 * size. The pause keeps doubling until the deadline.
 */
final class TargetedEventRetransmitter implements QueryListener {
  /**
   * The maximum number of copies per round, which prevents a flood if the whole cluster is silent.
   */
  static final int MAX_COPIES = 256;

  private static final int FIRST_PAUSE_DIVISOR = 8;

  private final SerfContext context;
  private final Swim swim;
  private final SerfMemberTable table;
  private final byte[] copy;
  private final QueryListener listener;
  private final SequencedSet<String> missing = new LinkedHashSet<>();
  private boolean isOver;

  /**
   * @param listener receives every ack and response that this object receives
   */
  TargetedEventRetransmitter(
      SerfContext context,
      Swim swim,
      SerfMemberTable table,
      QueryMessage event,
      QueryListener listener) {
    this.context = context;
    this.swim = swim;
    this.table = table;
    this.copy = event.withoutBroadcast().encode();
    this.listener = listener;
  }

  /**
   * @param spread how long gossip and the responses normally take
   */
  void start(Predicate<SerfMember> isTarget, Duration spread) {
    table.withStatus(MemberStatus.ALIVE).stream()
        .map(MemberRecord::member)
        .filter(isTarget)
        .forEach(member -> missing.add(member.name()));
    Duration pause = spread.dividedBy(FIRST_PAUSE_DIVISOR);
    context.after(pause, () -> retransmit(pause));
  }

  private void retransmit(Duration pause) {
    // A member that fails and returns counts as a later join, and gets no earlier events.
    missing.removeIf(name -> !table.has(name, MemberStatus.ALIVE));
    if (isOver || missing.isEmpty()) {
      return;
    }
    for (String name : missing.stream().limit(MAX_COPIES).toList()) {
      swim.sendUser(requireNonNull(table.find(name)).identity().address(), copy);
      missing.addLast(name); // The other targets go first next time.
    }
    Duration next = pause.multipliedBy(2);
    context.after(next, () -> retransmit(next));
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
