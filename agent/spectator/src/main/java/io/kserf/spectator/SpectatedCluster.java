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
 * A cluster that is followed without joining it: members answer a push/pull with their whole state,
 * and {@link #REQUEST} contains nothing that they could merge.
 *
 * <p>Each answer is the view of one member, and may be older than that of another. As in SWIM, the
 * higher incarnation counts. A member has failed when two answers in a row say so. {@link
 * #nextPeer} lets another member confirm it.
 *
 * <p>Performs no I/O. Not thread-safe.
 */
final class SpectatedCluster {
  /** Without members, without Serf's state, and not a join. */
  static final Message.PushPull REQUEST = new Message.PushPull(false, List.of(), new byte[0]);

  /** How many answers in a row have to say that a member has failed. */
  private static final int MIN_ACCUSATIONS = 2;

  /** After so many answers in a row without it, a member that failed or left is forgotten. */
  private static final int MAX_MISSED = 2;

  /** The same for an alive member, which some may not know yet. */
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

  /** What the answer that is being read has changed. */
  private final Map<Kind, List<SerfMember>> changes = new EnumMap<>(Kind.class);

  private static final class Entry {
    private Identity identity;
    private long incarnation;
    private MemberStatus status;

    /** How many answers in a row say that it has failed, while that is not certain. */
    private int accusations;

    /** How many answers in a row differ from this entry without having a higher incarnation. */
    private int contradictions;

    /** How many answers in a row did not list it. */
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
   * @param listener gets changes of members and user events, each once. Members that have changed
   *     in the same way since the last answer are in one event. A leave that is not over cannot be
   *     seen, and events of the cluster's past are not reported.
   */
  SpectatedCluster(GossipSystem system, Consumer<ClusterEvent> listener) {
    this.system = system;
    this.listener = listener;
    this.userEvents = new SpectatedEvents(listener);
  }

  /**
   * All members, by name. The address of one that was gone long before the first answer is unknown:
   * 0.0.0.0:0.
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
   * The alive member to ask next: each has its turn, those that may have failed after all others.
   * Empty if there is none.
   */
  Optional<Address> nextPeer() {
    Optional<Entry> next =
        entries.values().stream()
            .filter(Entry::isAlive)
            .min(
                // The last one cannot confirm what it has said itself.
                Comparator.comparing((Entry entry) -> entry.lastTurn == turn)
                    .thenComparing(Entry::isInDoubt)
                    .thenComparing(entry -> entry.lastTurn));
    next.ifPresent(entry -> entry.lastTurn = ++turn);
    return next.map(entry -> entry.identity.address());
  }

  /**
   * Whether another answer is needed soon, to know if a member has failed, or what happened before
   * an event.
   */
  boolean isUncertain() {
    return userEvents.isUncertain() || entries.values().stream().anyMatch(Entry::isInDoubt);
  }

  /**
   * @param peer the member that has answered
   * @throws MalformedMessageException if it does not run the system
   */
  void onAnswer(Address peer, Message.PushPull answer) {
    PushPullState serf = system.serfStateIn(answer);
    entries.values().forEach(entry -> entry.missed++);
    var left = new HashSet<>(serf.leftMembers());
    // Memberlist forgets members half a minute after they are gone, Serf a day after.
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
      setGone(entry, MemberStatus.LEFT);
      publish(Kind.LEAVE, entry);
    } else if (entry.isAlive() && ++entry.accusations == MIN_ACCUSATIONS) {
      setGone(entry, MemberStatus.FAILED);
      publish(Kind.FAILED, entry);
    }
  }

  private static void setGone(Entry entry, MemberStatus status) {
    entry.status = status;
    entry.accusations = 0;
  }

  /** Serf lists the member, memberlist does not: it has been gone for a while. */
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
      entry.incarnation = -1; // When it is back, it may begin with any.
    }
  }

  private boolean isForgotten(Entry entry) {
    if (entry.missed < (entry.isAlive() ? MAX_MISSED_ALIVE : MAX_MISSED)) {
      return false;
    }
    if (entry.isAlive()) {
      // Only a leave can have been so short that no answer showed it.
      setGone(entry, MemberStatus.LEFT);
      publish(Kind.LEAVE, entry);
    }
    publish(Kind.REAP, entry);
    return true;
  }

  private void publish(Kind kind, Entry entry) {
    changes.computeIfAbsent(kind, _ -> new ArrayList<>()).add(member(entry));
  }
}
