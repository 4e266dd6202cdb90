package io.kserf.swim.gossip;

import io.kserf.swim.Pacing;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.TokenBucket;
import io.kserf.swim.runtime.TransmitRound;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.Message.Alive;
import io.kserf.swim.wire.Message.Dead;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends queued messages to a few random peers at each tick (SWIM §4.1). New messages are also sent
 * ahead of the ticks ("eager gossip"), so that they reach all members in milliseconds instead of
 * seconds. The last copies are left for the ticks, so that a message survives a short period of
 * packet loss.
 *
 * <p>Members that were recently declared dead still receive gossip. If such a member is alive, it
 * learns of its declared death this way and refutes it (Lifeguard §IV).
 */
public final class Gossip {
  /** The callback for a broadcast that no caller waits for. */
  public static final Runnable NOT_AWAITED = () -> {};

  /** This is about one minute of gossip. Messages that are dropped still spread by push/pull. */
  static final int MAX_QUEUED = 16_384;

  private static final long QUEUE_CHECK_NANOS = 30_000_000_000L;

  /** Even the first message waits this long, so that the messages of a burst share packets. */
  private static final long MIN_EAGER_WAIT_NANOS = 2_000_000;

  /** The pause between two eager rounds is at most a quarter of the tick interval. */
  private static final int MIN_EAGER_ROUNDS_PER_TICK = 4;

  private final SwimContext context;
  private final MemberTable table;
  private final BroadcastQueue<OutboundMessage> queue;
  private final PacketSender packetSender;

  private final DisseminationRings disseminationRings;
  private final TokenBucket eagerBudget;
  private final long tickNanos;
  private boolean isStarted;
  private boolean isTickScheduled;
  private long lastTickNanos;
  private boolean isEagerScheduled;

  /** The earliest time of the next eager round. The next field is the pause after that round. */
  private long nextEagerNanos;

  private long eagerDelayNanos;

  public Gossip(
      SwimContext context, BroadcastQueue<OutboundMessage> queue, PacketSender packetSender) {
    this.context = context;
    this.table = context.table();
    this.queue = queue;
    this.packetSender = packetSender;

    this.disseminationRings =
        new DisseminationRings(table, context.config().name(), pacing().eagerFanout());
    this.eagerBudget = new TokenBucket(pacing().extraBytesPerSecond(), now());
    this.tickNanos = context.timing().gossipInterval().toNanos();
  }

  public void start() {
    if (context.timing().gossipNodes() > 0 && tickNanos > 0) {
      isStarted = true;
      nextEagerNanos = now();
      // A random delay keeps members that start together from gossiping at the same moments.
      scheduleTick(context.random().nextLong(tickNanos));
    }
    context
        .timers()
        .every(
            QUEUE_CHECK_NANOS,
            context.random(),
            () -> context.telemetry().sample("memberlist.queue.broadcasts", queue.size()));
  }

  // Queueing messages

  /** Gossips a message about a member, replacing any queued message with the same name. */
  public void broadcast(String name, Message message) {
    broadcast(name, message, NOT_AWAITED);
  }

  /**
   * Gossips a message as {@link #broadcast(String, Message)} does.
   *
   * @param finished called when all copies have been sent, or when the message is replaced
   */
  public void broadcast(String name, Message message, Runnable finished) {
    enqueue(name, message, finished);
    scheduleEagerGossip();
  }

  /** Gossips a message, but not before the next tick. */
  public void broadcastAtNextTick(String name, Message message, Runnable finished) {
    enqueue(name, message, finished);
    resumeTicks();
  }

  /**
   * This member's own announcements are urgent. Messages about forged names can pile up while it
   * has no peers, and must not delay these announcements.
   */
  private void enqueue(String name, Message message, Runnable finished) {
    boolean isAboutSelf =
        message instanceof Alive alive && context.isSelf(alive.node())
            || message instanceof Dead dead && context.isSelf(dead.node());
    queue.add(name, OutboundMessage.encoded(message), isAboutSelf, finished);
    queue.prune(MAX_QUEUED);
  }

  public int queueDepth() {
    return queue.size();
  }

  // Gossip ticks

  /**
   * Ticks are paused while nothing is queued, because wake-ups are the main cost of an idle member.
   */
  private void resumeTicks() {
    if (isStarted && !isTickScheduled) {
      scheduleTick(tickNanos - (now() - lastTickNanos) % tickNanos);
    }
  }

  private void scheduleTick(long delayNanos) {
    isTickScheduled = true;
    context.timers().after(delayNanos, this::tick);
  }

  private void tick() {
    isTickScheduled = false;
    lastTickNanos = now();
    boolean hasMore = true;
    try {
      hasMore = gossip();
    } finally {
      if (hasMore) {
        resumeTicks();
      }
    }
  }

  /** Returns whether something is still queued. */
  private boolean gossip() {
    for (Member peer : withResponsive(selectPeers(context.timing().gossipNodes()))) {
      if (!sendQueued(peer)) {
        break;
      }
    }
    context.sampleSince("memberlist.gossip", lastTickNanos);
    return queueDepth() > 0 || context.delegate().hasBroadcasts();
  }

  /**
   * Replaces the first peer with a peer that is known to respond, unless it is already selected.
   */
  private List<Member> withResponsive(List<Member> selected) {
    Member responsive = context.peers().randomResponsive();
    if (responsive == null || selected.contains(responsive)) {
      return selected;
    }
    var others = new ArrayList<>(List.of(responsive));
    others.addAll(selected.subList(Math.min(1, selected.size()), selected.size()));
    return others;
  }

  /** Sends queued messages in as many packets as allowed. Returns false if nothing was queued. */
  private boolean sendQueued(Member peer) {
    TransmitRound round = packetSender.newRound();
    if (packetSender.gossip(peer, round) == 0) {
      return false;
    }
    sendWithinBudget(peer, round, pacing().packetsPerPeer() - 1);
    return true;
  }

  private List<Member> selectPeers(int count) {
    return pacing().roundRobinPeers()
        ? context.peers().inTurn(count, this::isPeer)
        : context.peers().random(count, this::isPeer);
  }

  private boolean isPeer(Member member) {
    return switch (member.state()) {
      case ALIVE, SUSPECT -> !context.isSelf(member.name());
      case DEAD ->
          now() - member.stateSinceNanos() <= context.timing().gossipToTheDeadTime().toNanos();
      case LEFT -> false;
    };
  }

  // Eager gossip

  /** Schedules an eager round for a new message in this queue or in the delegate's queue. */
  public void scheduleEagerGossip() {
    resumeTicks();
    if (isStarted && !isEagerScheduled && leavesCopiesForTicks()) {
      long wait = nextEagerNanos - now();
      eagerDelayNanos = wait > 0 ? doubledDelay() : pacing().eagerDelay().toNanos();
      scheduleEagerRound(Math.max(MIN_EAGER_WAIT_NANOS, wait));
    }
  }

  /**
   * Doubles the pause while new messages keep arriving. Each eager round costs one packet per peer,
   * which could otherwise use all CPU time of a small container.
   */
  private long doubledDelay() {
    long longest = tickNanos / MIN_EAGER_ROUNDS_PER_TICK;
    return Math.max(eagerDelayNanos, Math.min(2 * eagerDelayNanos, longest));
  }

  private void scheduleEagerRound(long waitNanos) {
    isEagerScheduled = true;
    context.timers().after(waitNanos, this::sendEagerRound);
  }

  /**
   * Returns whether a broadcast has more copies than a tick has peers, so that some copies remain
   * for the ticks. With fewer copies, as in a small cluster on one host, two ticks could send to
   * one peer twice and miss another.
   */
  private boolean leavesCopiesForTicks() {
    return pacing().eagerFanout() > 0
        && context.config().retransmits(table.size()) > context.timing().gossipNodes();
  }

  /** Sends the same messages to every peer. Each peer adds one to their transmission count. */
  private void sendEagerRound() {
    isEagerScheduled = false;
    nextEagerNanos = now() + eagerDelayNanos;
    int maxTransmits = 0;
    boolean hasMore = false;
    for (Member peer : eagerPeers()) {
      hasMore |=
          !sendWithinBudget(
              peer, packetSender.eagerRound(++maxTransmits), pacing().packetsPerPeer());
    }
    if (hasMore) {
      scheduleEagerRound(eagerDelayNanos);
    }
  }

  /**
   * Returns the ring neighbours. If a member is the neighbour on several rings, other peers fill
   * the remaining places.
   */
  private List<Member> eagerPeers() {
    int count = eagerCopies();
    if (count <= 0) {
      return List.of();
    }
    List<Member> selected = disseminationRings.neighbours();
    if (selected.size() < count) {
      selectPeers(count).stream().filter(peer -> !selected.contains(peer)).forEach(selected::add);
    }
    return selected.subList(0, Math.min(count, selected.size()));
  }

  /**
   * Uses about half of all copies, and at most one copy per other member. A member that joins while
   * a message is spreading receives one of the copies that remain for the ticks.
   */
  private int eagerCopies() {
    int half = context.config().retransmits(table.size()) / 2 + 1;
    return Math.min(pacing().eagerFanout(), Math.min(half, table.livingCount() - 1));
  }

  /**
   * Sends up to {@code maxPackets} packets in addition to Serf's, while messages are queued and the
   * byte budget lasts. Returns whether all messages were sent.
   */
  private boolean sendWithinBudget(Member peer, TransmitRound round, int maxPackets) {
    long now = now();
    for (int sent = 0; sent < maxPackets && eagerBudget.hasAny(now); sent++) {
      int bytes = packetSender.gossip(peer, round);
      if (bytes == 0) {
        return true;
      }
      eagerBudget.spend(bytes, now);
    }
    return false;
  }

  /** Called when a member joins or becomes alive again. */
  public void onMemberJoined(String name) {
    disseminationRings.onMemberJoined(name);
  }

  private Pacing pacing() {
    return context.config().pacing();
  }

  private long now() {
    return context.timers().nowNanos();
  }
}
