package io.kserf.serf.membership;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.serf.coordinate.Coordinates;
import io.kserf.serf.event.EventPipeline;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.PortState;
import java.time.Duration;
import java.util.List;

/** Keeps Serf's member table in sync with the SWIM layer, and publishes every change. */
public final class MemberEventHandler {
  /** A member that recovers from a failure within this time counts as flapping, as in Serf. */
  private static final Duration FLAP_TIMEOUT = Duration.ofSeconds(60);

  private final SerfContext context;
  private final SerfMemberTable table;
  private final RecentIntents recentIntents;
  private final Coordinates coordinates;
  private final EventPipeline events;
  private final TagDecoder tagDecoder = new TagDecoder();

  public MemberEventHandler(
      SerfContext context,
      SerfMemberTable table,
      RecentIntents recentIntents,
      Coordinates coordinates,
      EventPipeline events) {
    this.context = context;
    this.table = table;
    this.recentIntents = recentIntents;
    this.coordinates = coordinates;
    this.events = events;
  }

  /** Handles a member that is new or has returned. */
  public void onJoin(Member member) {
    validateTags(member);
    MemberRecord known = table.find(member.name());
    MemberRecord record;
    if (known == null) {
      makeRoom();
      record = newRecord(member);
      table.add(record);
    } else {
      if (isFlap(known)) {
        context.count("serf.member.flap");
      }
      record = known.with(member.identity()).with(MemberStatus.ALIVE);
      table.update(record);
    }
    context.count("serf.member.join");
    publish("EventMemberJoin", Kind.JOIN, record);
  }

  /**
   * The SWIM layer soon forgets members that failed or left, but this table keeps them for a day.
   * Forged names could fill the table, so the newest of these members is evicted first.
   */
  private void makeRoom() {
    MemberRecord newest = table.isFull() ? table.newestGone() : null;
    if (newest != null) {
      forget(newest);
    }
  }

  /** Creates the record of a new member, applying any intent that arrived before it. */
  private MemberRecord newRecord(Member member) {
    RecentIntents.Intent intent = recentIntents.find(member.name());
    boolean isLeaving = intent != null && intent.kind() == RecentIntents.Kind.LEAVE;
    return new MemberRecord(
        member.identity(),
        isLeaving ? MemberStatus.LEAVING : MemberStatus.ALIVE,
        intent == null ? 0 : intent.lamportTime(),
        0,
        FailureCause.UNKNOWN,
        false);
  }

  private boolean isFlap(MemberRecord record) {
    return record.status() == MemberStatus.FAILED
        && context.nowNanos() - record.goneAtNanos() < FLAP_TIMEOUT.toNanos();
  }

  /**
   * Handles a member that the SWIM layer has lost. Its intents determine whether it failed or left.
   */
  public void onLeave(Member member, PortState port) {
    MemberRecord record = table.find(member.name());
    if (record == null) {
      return;
    }
    if (record.status().isGone()) {
      context.warn(() -> "serf: Bad state when leave: " + record.status().text());
    } else if (record.status() == MemberStatus.LEAVING || member.state() == MemberState.LEFT) {
      // A member can report its own leave although its intent is late or was too old.
      context.count("serf.member.left");
      update(
          "EventMemberLeave",
          Kind.LEAVE,
          record.gone(MemberStatus.LEFT, context.nowNanos(), FailureCause.UNKNOWN));
    } else {
      context.count("serf.member.failed");
      update(
          "EventMemberFailed",
          Kind.FAILED,
          record.gone(MemberStatus.FAILED, context.nowNanos(), causeOf(port)));
    }
  }

  private static FailureCause causeOf(PortState port) {
    return switch (port) {
      case UNKNOWN, LATE -> FailureCause.UNKNOWN;
      case OPEN -> FailureCause.HUNG;
      case CLOSED -> FailureCause.CRASHED;
      case SILENT -> FailureCause.UNREACHABLE;
    };
  }

  /** Handles a member that became unreachable or has responded again. */
  public void onReachability(Member member, boolean isUnreachable) {
    MemberRecord known = table.find(member.name());
    if (known == null) {
      return;
    }
    MemberRecord record = known.withUnreachable(isUnreachable);
    table.update(record);
    if (record.status() != MemberStatus.ALIVE) {
      return;
    }
    if (isUnreachable) {
      publish("EventMemberUnreachable", Kind.UNREACHABLE, record);
    } else {
      publish("EventMemberReachable", Kind.REACHABLE, record);
    }
  }

  /** Handles a member that changed its tags. */
  public void onUpdate(Member member) {
    MemberRecord known = table.find(member.name());
    if (known == null) {
      return;
    }
    validateTags(member);
    MemberRecord record = known.with(member.identity());
    table.update(record);
    context.count("serf.member.update");
    context.info(() -> "serf: EventMemberUpdate: " + record.name());
    events.publish(new ClusterEvent.Members(Kind.UPDATE, List.of(record.member())));
  }

  /** Marks a failed member as left, because a leave intent for it arrived. */
  void onForcedLeave(MemberRecord record) {
    update("EventMemberLeave (forced)", Kind.LEAVE, record.with(MemberStatus.LEFT));
  }

  /** Removes a member that failed or left. This member never removes itself. */
  public void forget(MemberRecord record) {
    if (!record.name().equals(context.self())) {
      remove(record.name());
      context.info(() -> "serf: EventMemberReap: " + record.name());
      events.publish(new ClusterEvent.Members(Kind.REAP, List.of(record.member())));
    }
  }

  /** Removes a member like {@link #forget}, but at the request of an intent. */
  void prune(MemberRecord record) {
    if (!record.name().equals(context.self())) {
      remove(record.name());
      publish("EventMemberReap (forced)", Kind.REAP, record);
    }
  }

  private void remove(String name) {
    table.remove(name);
    coordinates.forget(name);
  }

  private void update(String what, Kind kind, MemberRecord record) {
    table.update(record);
    publish(what, kind, record);
  }

  private void publish(String what, Kind kind, MemberRecord record) {
    SerfMember member = record.member();
    context.info(() -> "serf: " + what + ": " + member.name() + " " + member.address().ipText());
    events.publish(new ClusterEvent.Members(kind, List.of(member)));
  }

  private void validateTags(Member member) {
    MalformedMessageException problem = tagDecoder.decode(member.identity()).problem();
    if (problem != null) {
      context.malformed(problem.causing("Failed to decode tags of " + member.name()));
    }
  }
}
