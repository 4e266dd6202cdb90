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
 * The SWIM protocol of one member, as a state machine without I/O. Each entry point passes one
 * input to the class that handles it.
 *
 * <p>Use an instance from one thread at a time. No method blocks, and network input never causes an
 * exception: malformed packets and streams are counted and logged.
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

  private final TransportFailures transportFailures;
  private final MessageHandler messageHandler;
  private final StreamTransport streamTransport;

  /**
   * @param keyring the encryption keys, which may change between any two calls
   * @param identities shares equal identities between the instances in a process
   * @param random the source for protocol choices such as peers, probe order and delays
   * @param nonces the source of encryption nonces, which must be cryptographically strong except in
   *     simulations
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
            table,
            new PeerSelector(table, random),
            random);
    this.localHealth = new LocalHealth(config.timing().awarenessMaxMultiplier(), telemetry);
    var queue =
        new BroadcastQueue<>(() -> config.retransmits(table.size()), OutboundMessage::length);
    WireOptions wire = config.wireOptions();
    var packetCodec = new PacketCodec(wire.label(), wire.compression(), keyring, nonces);
    var streamCodec = new StreamCodec(wire.label(), wire.compression(), keyring, nonces);
    this.streamTransport = new StreamTransport(context, streamCodec);
    var acks = new PendingAcks();
    this.packetSender = new PacketSender(context, queue, packetCodec);

    this.transportFailures = new TransportFailures(this.timers);
    this.gossip = new Gossip(context, queue, packetSender);
    var incarnation = new Incarnation(this.timers);
    var refutation = new Refutation(context, gossip, packetSender, localHealth, incarnation);
    var conflicts = new AddressConflicts(context, packetSender, streamTransport);
    var joinBurstSync = new JoinBurstSync(context);
    var membership =
        new MembershipState(context, gossip, packetSender, refutation, conflicts, joinBurstSync);
    this.localMember = new LocalMember(context, incarnation, refutation, membership);
    this.failureDetector =
        new FailureDetector(
            new Probe.Services(context, acks, packetSender, streamTransport, true),
            localHealth,
            membership,
            refutation,
            conflicts,
            transportFailures);
    this.pushPull =
        new PushPull(context, streamTransport, membership, joinBurstSync, transportFailures);
    var pingResponder = new PingResponder(context, acks, packetSender);
    this.messageHandler =
        new MessageHandler(
            context,
            new SourceFilter(context),
            keyring,
            packetCodec,
            streamTransport,
            pingResponder,
            acks,
            membership,
            pushPull);
  }

  /**
   * Adds this member to its own table and starts probes, gossip and push/pull. Call this method
   * once.
   *
   * @param lastIncarnation the highest incarnation that an earlier run may have announced, or 0 if
   *     there was no earlier run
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
   * stream without a reply.
   */
  public byte @Nullable [] onStream(Address from, byte[] request) {
    return timers.isStopped()
        ? null
        : errorBoundary.call(() -> "a stream", () -> messageHandler.onStream(from, request));
  }

  /**
   * Runs a push/pull with each address. Succeeds with the number of members that answered, at most
   * two seconds after the first answer. An empty list succeeds with 0. If no member answers, the
   * join fails with the reason for each address.
   *
   * @param onAllSettled called when every address has answered or failed. This can be after {@code
   *     done}, because late answers are still merged. It is not called if this member stops
   */
  public void join(
      List<JoinTarget> targets, Runnable onAllSettled, CompletionHandler<Integer> done) {
    perform(
        done, operation -> joinEach(targets, new Join.Outcome(timers, onAllSettled, operation)));
  }

  /**
   * Runs a push/pull with one address after another for as long as {@code listener} requests more.
   * An address that does not answer does not delay the remaining addresses.
   */
  public void joinEach(List<JoinTarget> targets, JoinListener listener) {
    if (!timers.isStopped()) {
      new Join(context, pushPull, targets, listener).tryNext();
    }
  }

  /**
   * Announces the delegate's current metadata. Succeeds when all copies of the broadcast have been
   * sent. A {@code timeout} of zero means no limit.
   */
  public void updateMeta(Duration timeout, CompletionHandler<Void> done) {
    perform(done, operation -> localMember.updateMeta(timeout, operation));
  }

  /**
   * Announces that this member is leaving. Succeeds when all copies of the broadcast have been
   * sent. The member keeps answering until {@link #stop()} is called. A {@code timeout} of zero
   * means no limit.
   */
  public void leave(Duration timeout, CompletionHandler<Void> done) {
    perform(done, operation -> localMember.leave(timeout, operation));
  }

  /** Cancels all timers and fails all pending operations. Later calls have no effect. */
  public void stop() {
    timers.stop();
    operations.failAll("this member has stopped");
  }

  /** Sends the delegate's new broadcasts without waiting for the next tick. */
  public void scheduleEagerGossip() {
    gossip.scheduleEagerGossip();
  }

  /**
   * Returns the size of the largest delegate broadcast that fits into a packet. A label and
   * encryption reduce this size.
   */
  public int maxBroadcastBytes() {
    return packetSender.maxUserBroadcastBytes();
  }

  /**
   * Returns whether this member may send a user message, directly or through a relay, to an address
   * that a packet specified. Messages to members are always allowed. Any other IP address has a
   * budget of a few KiB per second, and each allowed message is charged to it.
   *
   * @param name the name of the member at this address, according to the packet. If the name is
   *     empty, any member at the address is accepted, but only in a small cluster
   */
  public boolean reserveReply(Address to, String name, int messageBytes) {
    return packetSender.reserveReply(to, name, messageBytes);
  }

  /** Checks whether a member with this name runs at an address. Succeeds if the member answers. */
  public void verifyName(Address address, String name, CompletionHandler<Void> done) {
    perform(done, operation -> streamTransport.verifyName(address, name, operation));
  }

  /** Sends a user message directly to one address, without other broadcasts. */
  public void sendUser(Address to, byte[] message) {
    if (!timers.isStopped()) {
      packetSender.sendUser(to, message);
    }
  }

  /** Returns this member's own record. Call this method only after {@link #start}. */
  public Member self() {
    return table.get(context.config().name());
  }

  /** Returns the current record of a member, or null if the name is unknown. */
  public @Nullable Member member(String name) {
    return table.find(name);
  }

  /** Returns a copy of the table, with members in every state and including this member. */
  public Collection<Member> members() {
    return table.members();
  }

  /** Returns up to {@code count} random {@code eligible} members, excluding this member. */
  public List<Member> randomPeers(int count, Predicate<Member> eligible) {
    return context
        .peers()
        .random(count, member -> !context.isSelf(member.name()) && eligible.test(member));
  }

  /** Returns the number of alive and suspect members, including this member. */
  public int livingCount() {
    return table.livingCount();
  }

  /** Returns the members that responded over only one transport in the last five minutes. */
  public List<TransportFailure> transportFailures() {
    return transportFailures.recent();
  }

  /** Returns the number of queued membership messages. */
  public int queueDepth() {
    return gossip.queueDepth();
  }

  /** Returns Lifeguard's local health score, where 0 means healthy. */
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
