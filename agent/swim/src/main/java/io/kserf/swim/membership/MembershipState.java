package io.kserf.swim.membership;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.gossip.Gossip;
import io.kserf.swim.gossip.PacketSender;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.table.Identity;
import io.kserf.swim.table.Invariant;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.Message.Alive;
import io.kserf.swim.wire.Message.Dead;
import io.kserf.swim.wire.Message.Suspect;
import io.kserf.swim.wire.PortState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The states of all members, and the rules by which messages change them (SWIM §4.2, with
 * memberlist's details):
 *
 * <pre>
 * message         changes a member that is        with an incarnation of
 * alive, i        in any state                    less than i
 * suspect, i      alive                           at most i
 * suspect, i      suspect                         less than i
 * dead, i         alive or suspect                at most i
 * </pre>
 *
 * <p>At the same incarnation, the worse state therefore wins. Only the member itself may announce a
 * higher incarnation. Messages about this member itself are handled by {@link Refutation}. A leave
 * is a dead message that the member sends about itself.
 *
 * <p>A message that changes a state or confirms a suspicion is gossiped to other members. All other
 * messages are dropped. The delegate is notified of joins, leaves, new meta, and suspects that are
 * unreachable.
 */
public final class MembershipState {
  private final SwimContext context;
  private final MemberTable table;
  private final Gossip gossip;
  private final PacketSender packetSender;
  private final Refutation refutation;
  private final AddressConflicts conflicts;
  private final JoinBurstSync joinBurstSync;
  private final Map<String, Suspicion> suspicions = new HashMap<>();
  private boolean isGossiping = true;

  public MembershipState(
      SwimContext context,
      Gossip gossip,
      PacketSender packetSender,
      Refutation refutation,
      AddressConflicts conflicts,
      JoinBurstSync joinBurstSync) {
    this.context = context;
    this.table = context.table();
    this.gossip = gossip;
    this.packetSender = packetSender;
    this.refutation = refutation;
    this.conflicts = conflicts;
    this.joinBurstSync = joinBurstSync;
  }

  // Alive

  public void onAlive(Alive alive) {
    boolean isSelf = context.isSelf(alive.node());
    if (isSelf ? refutation.isStopped() : table.isStale(alive)) {
      return;
    }
    Address address = addressIn(alive);
    if (!Compatibility.isPlausible(alive.vsn())) {
      warn(
          "memberlist: Ignoring an alive message for '%s' (%s) because protocol version(s) are wrong: %s"
              .formatted(alive.node(), address, Compatibility.describe(alive.vsn())));
      return;
    }
    if (!context.config().allowedSources().allows(address)) {
      context
          .errors()
          .sourceRejected(
              "the member " + alive.node() + " at " + address, "it is not in an allowed network");
      return;
    }
    Member known = table.find(alive.node());
    if (known == null) {
      if (table.isFull()) {
        warn("memberlist: Ignoring " + alive.node() + ": the member table is full");
        return;
      }
      known = placeholder(alive.node(), address);
    }
    boolean isSameAddress = known.address().equals(address);
    if (isSelf && isSameAddress) {
      refutation.onAlive(alive);
      return;
    }
    requirePlausible(alive.incarnation(), known);
    if (!isSameAddress) {
      onOtherAddress(alive, address, known);
    } else if (alive.incarnation() > known.incarnation()) {
      accept(alive, address, known, Gossip.NOT_AWAITED);
    }
  }

  /**
   * Handles a known name at a different address. Either the member has moved, or two members have
   * the same name.
   */
  private void onOtherAddress(Alive alive, Address claimed, Member known) {
    if (mayMove(alive, known)) {
      context.log(
          Log.Level.INFO,
          () ->
              "memberlist: Updating address for left or failed node %s from %s to %s"
                  .formatted(known.name(), known.address(), claimed));
      accept(alive, claimed, known, Gossip.NOT_AWAITED);
      return;
    }
    context
        .errors()
        .conflicting(
            () ->
                "memberlist: Conflicting address for %s. Mine: %s Theirs: %s Old state: %d"
                    .formatted(known.name(), known.address(), claimed, known.state().ordinal()));
    conflicts.onClaim(known, claimed);
    context.delegate().onConflict(known, claimed);
  }

  /**
   * Returns whether a known name may move to a different address. After a leave, any claim may move
   * it. After a failure, the claim needs a higher incarnation, so that a member can take its name
   * back from another address.
   */
  private boolean mayMove(Alive claim, Member known) {
    return switch (known.state()) {
      case ALIVE, SUSPECT -> false;
      case LEFT -> true;
      case DEAD -> claim.incarnation() > known.incarnation();
    };
  }

  /** Announces this member. */
  void announce(Alive self, Runnable finished) {
    Address address = context.config().advertise();
    Member known = table.find(self.node());
    accept(self, address, known == null ? placeholder(self.node(), address) : known, finished);
  }

  private void accept(Alive alive, Address address, Member known, Runnable finished) {
    boolean wasUnreachable = isUnreachable(alive.node());
    cancelSuspicion(alive.node());
    if (isGossiping) {
      gossip.broadcast(alive.node(), alive, finished);
    }
    Member member =
        new Member(
            identityIn(alive, address, known.identity()),
            alive.incarnation(),
            MemberState.ALIVE,
            known.state() == MemberState.ALIVE ? known.stateSinceNanos() : now());
    if (table.find(member.name()) == null) {
      table.insert(member, context.random());
    } else {
      table.update(member);
    }
    context.telemetry().count("memberlist.msg.alive", 1);
    if (known.state().isGone()) {
      joinBurstSync.onMemberJoined();
      gossip.onMemberJoined(member.name());
      context.delegate().onJoin(member);
    } else if (!Arrays.equals(known.meta(), member.meta())) {
      context.delegate().onUpdate(member);
    }
    reportReachability(member.name(), wasUnreachable);
  }

  /**
   * Merges a cluster's state into a member that has just joined, without gossiping that state as
   * Serf does. The other members already have it. In a large cluster, gossiping it would take
   * millions of messages and delay new messages.
   */
  void withoutGossip(Runnable merging) {
    isGossiping = context.config().pacing().eagerFanout() == 0;
    try {
      merging.run();
    } finally {
      isGossiping = true;
    }
  }

  // Suspect

  public void onSuspect(Suspect suspect) {
    Member known = table.find(suspect.node());
    if (known == null) {
      return;
    }
    if (context.isSelf(suspect.node())) {
      refutation.onSuspect(suspect);
      return;
    }
    if (suspect.incarnation() < known.incarnation()) {
      return;
    }
    requirePlausible(suspect.incarnation(), known);
    boolean wasUnreachable = isUnreachable(known.name());
    applySuspicion(suspect, known);
    reportReachability(known.name(), wasUnreachable);
  }

  private void applySuspicion(Suspect suspect, Member known) {
    Suspicion suspicion = suspicions.get(suspect.node());
    if (suspicion != null && suspect.incarnation() == known.incarnation()) {
      if (suspicion.confirm(suspect)) {
        gossip.broadcast(broadcastName(suspect, suspicion), suspect);
      }
      return;
    }
    if (suspicion == null && known.state() != MemberState.ALIVE) {
      return;
    }
    context.telemetry().count("memberlist.msg.suspect", 1);
    var timeout =
        SuspicionTimeout.of(
            suspect.from(), table.size(), table.livingCount(), context.config(), now());
    Suspicion started =
        startSuspicion(known, suspect.incarnation(), timeout, Suspicion.Cause.SUSPECT_MESSAGE);
    started.confirm(suspect);
    gossip.broadcast(broadcastName(suspect, started), suspect);
  }

  /**
   * A broadcast replaces a queued broadcast with the same name. Reports of a silent port need
   * distinct names, because each member needs several of them to consider the suspect unreachable.
   */
  private static String broadcastName(Suspect report, Suspicion suspicion) {
    return report.port() == PortState.SILENT
        ? report.node() + " silent " + suspicion.timeout().count(PortState.SILENT)
        : report.node();
  }

  /**
   * Starts a suspicion and cancels any earlier suspicion of the member, which concerned an older
   * incarnation.
   */
  private Suspicion startSuspicion(
      Member known, long incarnation, SuspicionTimeout timeout, Suspicion.Cause cause) {
    cancelSuspicion(known.name());
    Member suspect = known.withState(MemberState.SUSPECT, incarnation, now());
    table.update(suspect);
    var suspicion =
        new Suspicion(context, packetSender, suspect, timeout, cause, this::onSuspicionTimeout);
    suspicions.put(known.name(), suspicion);
    return suspicion;
  }

  /**
   * Suspects a member that did not answer this member's probe.
   *
   * @param port the observed state of the target's port
   */
  public void onProbeFailed(Member target, PortState port) {
    context.log(
        Log.Level.INFO,
        () -> "memberlist: Suspect " + target.name() + " has failed, no acks received");
    onSuspect(new Suspect(target.incarnation(), target.name(), context.config().name(), port));
    Suspicion suspicion = suspicions.get(target.name());
    if (suspicion != null) {
      suspicion.notifySuspect();
    }
    conflicts.onProbeFailed(target, this::onDead);
  }

  /**
   * Handles an answer that arrived after its probe ended. If the member is suspect, the late answer
   * is gossiped to all members.
   */
  public void onLateAnswer(Member target) {
    Suspicion suspicion = suspicions.get(target.name());
    if (suspicion != null) {
      long incarnation = suspicion.suspect().incarnation();
      onSuspect(new Suspect(incarnation, target.name(), context.config().name(), PortState.LATE));
    }
  }

  private boolean isUnreachable(String name) {
    Suspicion suspicion = suspicions.get(name);
    return suspicion != null && suspicion.timeout().isUnreachable();
  }

  private void reportReachability(String name, boolean wasUnreachable) {
    if (isUnreachable(name) != wasUnreachable) {
      context.delegate().onReachability(table.get(name), !wasUnreachable);
    }
  }

  private void onSuspicionTimeout(Suspicion suspicion) {
    String name = suspicion.suspect().name();
    suspicions.remove(name);
    Member known = table.get(name);
    Invariant.check(known.state() == MemberState.SUSPECT, "a member under suspicion is suspect");
    if (suspicion.timeout().lacksConfirmations()) {
      context.telemetry().count("memberlist.degraded.timeout", 1);
    }
    context.log(
        Log.Level.INFO,
        () -> "memberlist: Marking " + name + " as failed, " + suspicion.timeout().reason());
    PortState port = suspicion.timeout().port();
    onDead(new Dead(known.incarnation(), name, context.config().name(), port));
  }

  private void cancelSuspicion(String name) {
    Suspicion suspicion = suspicions.remove(name);
    if (suspicion != null) {
      suspicion.cancel();
    }
  }

  // Dead and left

  public void onDead(Dead dead) {
    onDead(dead, Gossip.NOT_AWAITED);
  }

  /**
   * Handles a dead message, which may be a leave.
   *
   * @param finished called when the broadcast of this member's own leave is finished
   */
  void onDead(Dead dead, Runnable finished) {
    Member known = table.find(dead.node());
    if (known == null) {
      return;
    }
    if (context.isSelf(dead.node()) && !refutation.isStopped()) {
      refutation.onDead(dead);
      return;
    }
    if (dead.incarnation() < known.incarnation() || known.state().isGone()) {
      return;
    }
    requirePlausible(dead.incarnation(), known);
    Suspicion suspicion = suspicions.get(dead.node());
    if (suspicion != null && suspicion.isVerificationOf(dead.from())) {
      return;
    }
    if (needsVerification(dead, known)) {
      verify(dead, known);
      return;
    }
    if (known.state() == MemberState.SUSPECT && !dead.isLeave()) {
      context.sampleSince("memberlist.detection", known.stateSinceNanos());
    }
    // HashiCorp's members do not report the port state, but Kserf members may have reported it
    // during the suspicion.
    PortState port =
        dead.port() == PortState.UNKNOWN && suspicion != null
            ? suspicion.timeout().port()
            : dead.port();
    cancelSuspicion(dead.node());
    if (dead.isLeave()) {
      // Wait for the tick, so that Serf's leave intent arrives first. Without the intent, members
      // would report a failure.
      gossip.broadcastAtNextTick(dead.node(), dead, finished);
    } else {
      gossip.broadcast(dead.node(), dead, finished);
    }
    MemberState state = dead.isLeave() ? MemberState.LEFT : MemberState.DEAD;
    Member gone = known.withState(state, dead.incarnation(), now());
    table.update(gone);
    context.telemetry().count("memberlist.msg.dead", 1);
    if (state == MemberState.DEAD) {
      conflicts.onDeath(gone);
    }
    context.delegate().onLeave(gone, port);
  }

  /**
   * Handles a leave from a push/pull, which may be older than the member's last restart. A member
   * that has left receives no gossip, so it is sent the leave directly and can refute it.
   */
  void onRememberedLeave(Dead leave) {
    Member known = table.find(leave.node());
    onDead(leave);
    if (context.detection().isExtended()
        && known != null
        && !known.state().isGone()
        && table.find(leave.node()) instanceof Member updated
        && updated.state() == MemberState.LEFT) {
      packetSender.attemptWithoutBroadcasts(known, leave);
    }
  }

  /**
   * Returns whether another member has declared a member dead without a prior suspicion. After a
   * real crash, all members receive a suspicion seconds earlier, so the declaring member is
   * probably the one that is disconnected.
   */
  private boolean needsVerification(Dead dead, Member known) {
    return context.detection().isExtended()
        && known.state() == MemberState.ALIVE
        && !dead.isLeave()
        && !context.isSelf(dead.from());
  }

  /** Notifies the member and declares it dead unless it refutes within one probe interval. */
  private void verify(Dead dead, Member known) {
    long probeInterval = context.timing().probeInterval().toNanos();
    var timeout =
        new SuspicionTimeout(
            dead.from(), table.livingCount() - 1, 0, probeInterval, probeInterval, 0, now());
    startSuspicion(known, dead.incarnation(), timeout, Suspicion.Cause.DEAD_MESSAGE)
        .notifySuspect();
  }

  // Validation of claims

  private void requirePlausible(long claimed, Member known) {
    Incarnation.requirePlausible(claimed, known, context.timers());
  }

  /**
   * Validates an alive message and returns its address. Port 0 means this member's own port.
   *
   * @throws MalformedMessageException if the address, the name or the metadata is invalid
   */
  private Address addressIn(Alive alive) {
    Address address = Address.of(orEmpty(alive.addr()), context.portOrDefault(alive.port()));
    if (!address.isDialable()) {
      throw new MalformedMessageException(
          "'%s' claims the address %s, which cannot be reached".formatted(alive.node(), address));
    }
    if (alive.node().isEmpty()) {
      throw new MalformedMessageException("the member at " + address + " has no name");
    }
    if (alive.node().length() > Identity.MAX_NAME_CHARS) {
      throw new MalformedMessageException(
          "the member at %s has a name of %d characters, but %d are allowed"
              .formatted(address, alive.node().length(), Identity.MAX_NAME_CHARS));
    }
    int metaLength = orEmpty(alive.meta()).length;
    if (metaLength > Identity.MAX_META_BYTES) {
      throw new MalformedMessageException(
          "'%s' has %d bytes of metadata, but only %d are allowed"
              .formatted(alive.node(), metaLength, Identity.MAX_META_BYTES));
    }
    return address;
  }

  /** Uses the version bytes only if all six are present. */
  private Identity identityIn(Alive alive, Address address, Identity known) {
    byte[] versions = alive.vsn();
    var claimed =
        new Identity(
            known.name(),
            address,
            orEmpty(alive.meta()),
            versions == null || versions.length < Compatibility.VERSION_BYTES
                ? known.versions()
                : Compatibility.toSixBytes(versions));
    return claimed.equals(known) ? known : context.identities().shared(claimed);
  }

  /**
   * Creates a record for an unknown member. Its state is dead, so that any alive message updates
   * it.
   */
  private static Member placeholder(String name, Address address) {
    var identity = new Identity(name, address, new byte[0], Compatibility.toSixBytes(null));
    return new Member(identity, 0, MemberState.DEAD, 0);
  }

  private static byte[] orEmpty(byte @Nullable [] bytes) {
    return bytes == null ? new byte[0] : bytes;
  }

  private long now() {
    return context.timers().nowNanos();
  }

  /** Logs with a rate limit, because any host can trigger these warnings. */
  private void warn(String line) {
    context.errors().rejected(() -> line);
  }
}
