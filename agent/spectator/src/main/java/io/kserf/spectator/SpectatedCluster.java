package io.kserf.spectator;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.serf.membership.TagDecoder;
import io.kserf.serf.membership.TagDecoder.DecodedTags;
import io.kserf.serf.wire.PushPullState;
import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.table.Identity;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster, assembled from push/pull answers without joining. Members answer a
 * push/pull with their whole state, and {@link #REQUEST} gives them nothing to merge.
 *
 * <p>Each answer is one member's view and may be out of date. As in SWIM, the higher incarnation
 * wins. A member counts as failed when two answers in a row say so, and {@link #nextPeer} picks a
 * different member for the second answer.
 *
 * <p>Incarnations start again when members restart without a snapshot. An entry that {@link
 * #PATIENCE} answers in a row contradict is therefore replaced, whatever its incarnation.
 *
 * <p>This class performs no I/O and is not thread-safe.
 */
final class SpectatedCluster {
  /** A push/pull that is not a join, and has neither members nor Serf state. */
  static final Message.PushPull REQUEST = new Message.PushPull(false, List.of(), new byte[0]);

  /** How many answers in a row have to say that a member has failed. */
  private static final int MIN_ACCUSATIONS = 2;

  /** A member that failed or left is forgotten when this many answers in a row omit it. */
  private static final int MAX_MISSED = 2;

  /** The limit for a live member is higher, because some members may not know it yet. */
  private static final int MAX_MISSED_ALIVE = 5;

  /**
   * How many answers in a row may be out of date. Members of a busy cluster can lag for seconds. A
   * difference that lasts longer means that an event is lost or that members have restarted.
   */
  static final int PATIENCE = 10;

  private static final Address UNKNOWN = Address.ipv4(0, 0, 0, 0, 0);

  private final GossipSystem system;
  private final Consumer<ClusterEvent> listener;
  private final Map<String, Entry> entries = new TreeMap<>();
  private final SpectatedEvents userEvents;
  private final TagDecoder tagDecoder = new TagDecoder();
  private long turn;

  /** The changes that the current answer has caused so far. */
  private final Map<Kind, List<SerfMember>> changes = new EnumMap<>(Kind.class);

  private static final class Entry {
    private Identity identity;
    private long incarnation;
    private MemberStatus status;

    /** How many answers in a row have reported a failure that is not confirmed yet. */
    private int accusations;

    /** How many answers in a row differ from this entry without having a higher incarnation. */
    private int contradictions;

    /** How many answers in a row have omitted the member. */
    private int missed;

    private long lastTurn;

    private Entry(Identity identity, long incarnation, MemberStatus status) {
      this.identity = identity;
      this.incarnation = incarnation;
      this.status = status;
    }

    private boolean isInDoubt() {
      return accusations > 0 || contradictions > 0;
    }

    private boolean isAlive() {
      return status == MemberStatus.ALIVE;
    }
  }

  /**
   * @param listener receives each member change and user event once. Members that changed in the
   *     same way since the last answer share one event. Leaves in progress, and events from before
   *     the first answer, are not reported
   */
  SpectatedCluster(GossipSystem system, Consumer<ClusterEvent> listener) {
    this.system = system;
    this.listener = listener;
    this.userEvents = new SpectatedEvents(listener);
  }

  /**
   * Returns all members, sorted by name. A member that was gone long before the first answer has
   * the placeholder address 0.0.0.0:0.
   */
  List<SerfMember> members() {
    return entries.values().stream().map(this::member).toList();
  }

  private SerfMember member(Entry entry) {
    DecodedTags decoded = tagDecoder.decode(entry.identity);
    return new SerfMember(
        entry.identity.name(),
        entry.identity.address(),
        system == GossipSystem.SERF ? decoded.tags() : Map.of(),
        entry.status,
        FailureCause.UNKNOWN,
        decoded.versions());
  }

  /**
   * Returns the live member to query next, if there is one. Members take turns, and members whose
   * state is in doubt come last.
   */
  Optional<Address> nextPeer() {
    Optional<Entry> next =
        entries.values().stream()
            .filter(Entry::isAlive)
            .min(
                // The member that answered last cannot confirm its own report.
                Comparator.comparing((Entry entry) -> entry.lastTurn == turn)
                    .thenComparing(Entry::isInDoubt)
                    .thenComparing(entry -> entry.lastTurn));
    next.ifPresent(entry -> entry.lastTurn = ++turn);
    return next.map(entry -> entry.identity.address());
  }

  /**
   * Returns whether another answer is needed soon, to confirm a failure or restart or to order
   * events.
   */
  boolean isUncertain() {
    return userEvents.isUncertain() || entries.values().stream().anyMatch(Entry::isInDoubt);
  }

  /**
   * @param peer the member that answered
   * @throws MalformedMessageException if the member does not run the system
   */
  void onAnswer(Address peer, Message.PushPull answer) {
    PushPullState serf = system.serfStateIn(answer);
    entries.values().forEach(entry -> entry.missed++);
    var left = new HashSet<>(serf.leftMembers());
    // Memberlist forgets a member 30 seconds after it is gone, but Serf remembers it for a day.
    var unlisted = new HashSet<>(serf.statusTimes().keySet());
    for (Message.NodeState node : answer.nodes()) {
      unlisted.remove(node.name());
      onNode(node, left.contains(node.name()));
    }
    for (String name : unlisted) {
      onUnlisted(name, left.contains(name));
    }
    entries.values().removeIf(this::isForgotten);
    turn++;
    entries.values().stream()
        .filter(entry -> entry.identity.address().equals(peer))
        .forEach(entry -> entry.lastTurn = turn);
    changes.forEach((kind, members) -> listener.accept(new ClusterEvent.Members(kind, members)));
    changes.clear();
    List<Entry> alive = entries.values().stream().filter(Entry::isAlive).toList();
    long listed = alive.stream().filter(entry -> entry.missed == 0).count();
    userEvents.onAnswer(peer, serf, 2 * listed > alive.size());
  }

  private void onNode(Message.NodeState node, boolean hasLeft) {
    MemberState state = MemberState.ofWire(node.state());
    boolean isLeft = hasLeft || state == MemberState.LEFT;
    Identity identity = identityOf(node);
    Entry entry = entries.get(node.name());
    if (entry == null) {
      entry =
          new Entry(
              identity, node.incarnation(), state.isGone() ? gone(isLeft) : MemberStatus.ALIVE);
      entries.put(node.name(), entry);
      if (entry.isAlive()) {
        publish(Kind.JOIN, entry);
      }
      return;
    }
    entry.missed = 0;
    boolean isNewer = node.incarnation() > entry.incarnation;
    boolean agrees =
        node.incarnation() == entry.incarnation
            && (state.isGone() || entry.isAlive() && identity.equals(entry.identity));
    if (!isNewer && !agrees && ++entry.contradictions < PATIENCE) {
      return;
    }
    entry.contradictions = 0;
    entry.incarnation = node.incarnation();
    if (state.isGone()) {
      onGone(entry, isLeft);
    } else {
      onAlive(entry, identity);
    }
  }

  static MemberStatus gone(boolean hasLeft) {
    return hasLeft ? MemberStatus.LEFT : MemberStatus.FAILED;
  }

  private static Identity identityOf(Message.NodeState node) {
    return new Identity(node.name(), addressOf(node), orEmpty(node.meta()), orEmpty(node.vsn()));
  }

  static Address addressOf(Message.NodeState node) {
    return Address.of(orEmpty(node.addr()), node.port()).unmapped();
  }

  static byte[] orEmpty(byte @Nullable [] bytes) {
    return bytes == null ? new byte[0] : bytes;
  }

  private void onAlive(Entry entry, Identity identity) {
    boolean wasAlive = entry.isAlive();
    boolean hasChanged = !identity.equals(entry.identity);
    entry.identity = identity;
    entry.status = MemberStatus.ALIVE;
    entry.accusations = 0;
    if (!wasAlive) {
      publish(Kind.JOIN, entry);
    } else if (hasChanged) {
      publish(Kind.UPDATE, entry);
    }
  }

  private void onGone(Entry entry, boolean hasLeft) {
    if (hasLeft && entry.status != MemberStatus.LEFT) {
      setGone(entry, MemberStatus.LEFT, Kind.LEAVE);
    } else if (entry.isAlive() && ++entry.accusations == MIN_ACCUSATIONS) {
      setGone(entry, MemberStatus.FAILED, Kind.FAILED);
    }
  }

  private void setGone(Entry entry, MemberStatus status, Kind kind) {
    entry.status = status;
    entry.accusations = 0;
    publish(kind, entry);
  }

  /** Handles a member that only Serf still lists, which means that it has been gone for a while. */
  private void onUnlisted(String name, boolean hasLeft) {
    Entry entry = entries.get(name);
    if (entry == null) {
      var identity = new Identity(name, UNKNOWN, new byte[0], new byte[0]);
      entries.put(name, new Entry(identity, -1, gone(hasLeft)));
      return;
    }
    entry.missed = 0;
    entry.contradictions = 0;
    onGone(entry, hasLeft);
    if (!entry.isAlive()) {
      entry.incarnation = -1; // The member may return with any incarnation.
    }
  }

  private boolean isForgotten(Entry entry) {
    if (entry.missed < (entry.isAlive() ? MAX_MISSED_ALIVE : MAX_MISSED)) {
      return false;
    }
    if (entry.isAlive()) {
      // A failure would have appeared in an answer, so the member must have left.
      setGone(entry, MemberStatus.LEFT, Kind.LEAVE);
    }
    publish(Kind.REAP, entry);
    return true;
  }

  private void publish(Kind kind, Entry entry) {
    changes.computeIfAbsent(kind, _ -> new ArrayList<>()).add(member(entry));
  }
}
