package io.kserf.swim.instance;

import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimException;
import io.kserf.swim.Telemetry;
import io.kserf.swim.TransportFailure;
import io.kserf.swim.WireOptions;
import io.kserf.swim.gossip.BroadcastQueue;
import io.kserf.swim.gossip.Gossip;
import io.kserf.swim.gossip.OutboundMessage;
import io.kserf.swim.gossip.PacketSender;
import io.kserf.swim.membership.AddressConflicts;
import io.kserf.swim.membership.Incarnation;
import io.kserf.swim.membership.Join;
import io.kserf.swim.membership.JoinBurstSync;
import io.kserf.swim.membership.JoinListener;
import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.membership.LocalHealth;
import io.kserf.swim.membership.LocalMember;
import io.kserf.swim.membership.MembershipState;
import io.kserf.swim.membership.PushPull;
import io.kserf.swim.membership.Refutation;
import io.kserf.swim.probe.FailureDetector;
import io.kserf.swim.probe.PendingAcks;
import io.kserf.swim.probe.PingResponder;
import io.kserf.swim.probe.Probe;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.Delegate;
import io.kserf.swim.runtime.ErrorBoundary;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.runtime.PendingOperations;
import io.kserf.swim.runtime.StreamTransport;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.TimerScope;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.runtime.TransportFailures;
import io.kserf.swim.table.Identities;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.table.PeerSelector;
import io.kserf.swim.wire.PacketCodec;
import io.kserf.swim.wire.StreamCodec;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The SWIM protocol of one member, as an instance without I/O. Each entry point passes one input to
 * the class that handles it.
 *
 * <p>Use it on one thread at a time. No call blocks, and input from the network never makes a call
 * throw: malformed packets and streams are counted and logged.
 */
public final class Swim {

  private final TimerScope timers;

  private final ErrorBoundary errorBoundary;
  private final MemberTable table;
  private final PendingOperations operations = new PendingOperations();
  private final SwimContext context;
  private final LocalHealth localHealth;
  private final PacketSender packetSender;
  private final FailureDetector failureDetector;
  private final Gossip gossip;
  private final PushPull pushPull;
  private final LocalMember localMember;
  private final PeerSelector peers;
  private final TransportFailures transportFailures;
  private final MessageHandler messageHandler;
  private final StreamTransport streamTransport;

  /**
   * @param keyring may change at any time, between two calls
   * @param identities shares equal identities between the instances of a process
   * @param random for choices of the protocol (peers, shuffles, delays)
   * @param nonces for encryption: cryptographically strong outside of simulations
   */
  public Swim(
      SwimConfig config,
      Keyring keyring,
      Network network,
      Timers timers,
      Delegate delegate,
      Log log,
      Telemetry telemetry,
      Identities identities,
      RandomGenerator random,
      RandomGenerator nonces) {

    this.table = new MemberTable(MemberTable.MAX_MEMBERS, config.allowedSources().strictSources());
    var errors = new InputErrors(log, telemetry, timers);
    this.errorBoundary =
        new ErrorBoundary(
            "memberlist",
            log,
            timers::nowNanos,
            () -> telemetry.count(InputErrors.INTERNAL_ERROR, 1));
    this.timers = new TimerScope(timers, task -> errorBoundary.run("a timer", task));
    this.context =
        new SwimContext(
            config,
            network,
            this.timers,
            delegate,
            log,
            telemetry,
            errors,
            errorBoundary,
            identities,
            random);
    this.localHealth = new LocalHealth(config.timing().awarenessMaxMultiplier(), telemetry);
    var queue =
        new BroadcastQueue<>(() -> config.retransmits(table.size()), OutboundMessage::length);
    WireOptions wire = config.wireOptions();
    var packetCodec = new PacketCodec(wire.label(), wire.compression(), keyring, nonces);
    var streamCodec = new StreamCodec(wire.label(), wire.compression(), keyring, nonces);
    this.streamTransport = new StreamTransport(context, streamCodec);
    var acks = new PendingAcks();
    this.packetSender = new PacketSender(context, table, queue, packetCodec);
    this.peers = new PeerSelector(table, random);
    this.transportFailures = new TransportFailures(this.timers);
    this.gossip = new Gossip(context, table, queue, packetSender, peers);
    var incarnation = new Incarnation(this.timers);
    var refutation = new Refutation(context, table, gossip, packetSender, localHealth, incarnation);
    var conflicts = new AddressConflicts(context, table, packetSender, streamTransport);
    var joinBurstSync = new JoinBurstSync(context, table);
    var membership =
        new MembershipState(
            context, table, gossip, packetSender, refutation, conflicts, joinBurstSync);
    this.localMember = new LocalMember(context, table, incarnation, refutation, membership);
    this.failureDetector =
        new FailureDetector(
            new Probe.Services(context, acks, packetSender, streamTransport, peers, true),
            table,
            localHealth,
            membership,
            refutation,
            conflicts,
            transportFailures);
    this.pushPull =
        new PushPull(
            context, table, streamTransport, membership, joinBurstSync, peers, transportFailures);
    var pingResponder = new PingResponder(context, acks, packetSender);
    this.messageHandler =
        new MessageHandler(
            context,
            new SourceFilter(context, table),
            keyring,
            packetCodec,
            streamTransport,
            pingResponder,
            acks,
            membership,
            pushPull);
  }

  /**
   * Adds this member to its own table and starts probes, gossip and push/pull. Call it once.
   *
   * @param lastIncarnation the highest incarnation that an earlier run may have announced, 0 for
   *     none
   */
  public void start(long lastIncarnation) {
    localMember.start(lastIncarnation);
    failureDetector.start();
    gossip.start();
    pushPull.start();
  }

  /** Handles a datagram. The caller must not use the array afterwards. */
  public void onDatagram(Address from, byte[] datagram) {
    if (!timers.isStopped()) {
      errorBoundary.run("a packet", () -> messageHandler.onDatagram(from, datagram));
    }
  }

  /**
   * Handles one complete message from an accepted stream. Returns the reply, or null to close the
   * stream without one.
   */
  public byte @Nullable [] onStream(Address from, byte[] request) {
    return timers.isStopped()
        ? null
        : errorBoundary.call(() -> "a stream", () -> messageHandler.onStream(from, request));
  }

  /**
   * Does a push/pull with each address. Succeeds with the number of members that have answered, at
   * most two seconds after the first answer; an empty list succeeds with 0. If no member answers,
   * it fails with all reasons.
   *
   * @param onAllSettled called when every address has answered or failed, which may be after {@code
   *     done}: until then late answers to this join are merged. Not called if this member stops
   */
  public void join(
      List<JoinTarget> targets, Runnable onAllSettled, CompletionHandler<Integer> done) {
    perform(
        done, operation -> joinEach(targets, new Join.Outcome(timers, onAllSettled, operation)));
  }

  /**
   * Does a push/pull with one address after the other, as long as {@code listener} wants the next
   * one. An address that does not answer does not delay those after it.
   */
  public void joinEach(List<JoinTarget> targets, JoinListener listener) {
    if (!timers.isStopped()) {
      new Join(context, pushPull, targets, listener).tryNext();
    }
  }

  /**
   * Announces the delegate's current meta. Succeeds when all copies of the broadcast were sent. A
   * {@code timeout} of zero means no limit.
   */
  public void updateMeta(Duration timeout, CompletionHandler<Void> done) {
    perform(done, operation -> localMember.updateMeta(timeout, operation));
  }

  /**
   * Announces that this member leaves. Succeeds when all copies of the broadcast were sent. The
   * member still answers until {@link #stop()}. A {@code timeout} of zero means no limit.
   */
  public void leave(Duration timeout, CompletionHandler<Void> done) {
    perform(done, operation -> localMember.leave(timeout, operation));
  }

  /** Cancels all timers and fails all pending operations. Later calls have no effect. */
  public void stop() {
    timers.stop();
    operations.failAll("this member has stopped");
  }

  /** The delegate has a new broadcast, which need not wait for the next tick. */
  public void scheduleEagerGossip() {
    gossip.scheduleEagerGossip();
  }

  /**
   * The most bytes that a delegate's broadcast may have to fit into a packet. Encryption takes some
   * of them.
   */
  public int maxBroadcastBytes() {
    return packetSender.maxUserBroadcastBytes();
  }

  /**
   * Whether this member may send a user message to an address that was given in a packet, directly
   * or through a relay. The address of a member always may get one. Any other IP address gets only
   * a few KiB a second, and each true result counts towards that.
   *
   * @param name the member that has this address according to the packet; if it is empty, any
   *     member there counts, but only in a small cluster
   */
  public boolean reserveReply(Address to, String name, int messageBytes) {
    return packetSender.reserveReply(to, name, messageBytes);
  }

  /** Checks whether a member of this name runs at an address: succeeds if it answers. */
  public void verifyName(Address address, String name, CompletionHandler<Void> done) {
    perform(done, operation -> streamTransport.verifyName(address, name, operation));
  }

  /** Sends a user message directly to one address, without other broadcasts. */
  public void sendUser(Address to, byte[] message) {
    if (!timers.isStopped()) {
      packetSender.sendUser(to, message);
    }
  }

  /** This member itself. Call it after {@link #start}. */
  public Member self() {
    Member self = table.find(context.config().name());
    if (self == null) {
      throw new IllegalStateException("this member has not started yet");
    }
    return self;
  }

  /** The current record of a member, or null if the name is unknown. */
  public @Nullable Member member(String name) {
    return table.find(name);
  }

  /** A copy of the table: members in every state, this one included. */
  public Collection<Member> members() {
    return table.members();
  }

  /** Up to {@code count} members other than this one that are {@code eligible}, at random. */
  public List<Member> randomPeers(int count, Predicate<Member> eligible) {
    return peers.random(count, member -> !context.isSelf(member.name()) && eligible.test(member));
  }

  /** Members that are neither dead nor left, self included. */
  public int livingCount() {
    return table.livingCount();
  }

  /** Members that only one of the two transports has reached, in the last five minutes. */
  public List<TransportFailure> transportFailures() {
    return transportFailures.recent();
  }

  /** The number of queued membership messages. */
  public int queueDepth() {
    return gossip.queueDepth();
  }

  /** Lifeguard's local health score: 0 is healthy. */
  public int healthScore() {
    return localHealth.score();
  }

  private <T> void perform(CompletionHandler<T> done, Consumer<CompletionHandler<T>> start) {
    if (timers.isStopped()) {
      done.failed(new SwimException("this member has stopped"));
    } else {
      start.accept(operations.register(done));
    }
  }
}
