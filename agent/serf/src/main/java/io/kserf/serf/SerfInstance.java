package io.kserf.serf;

import io.kserf.serf.snapshot.RecoveredState;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimException;
import io.kserf.swim.Telemetry;
import io.kserf.swim.TransportFailure;
import io.kserf.swim.instance.Swim;
import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.runtime.PendingOperations;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Identities;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A member of a Serf cluster: membership with tags, user events, queries, keys and coordinates, as
 * a state machine without I/O. It owns a {@link Swim} and implements its delegate.
 *
 * <p>Use it on one thread, the instance's. It calls the interfaces that it was given on the same
 * thread. No call blocks, and input from the network never makes a call throw.
 */
public final class SerfInstance {
  /** The life cycle of a member. Serf's names are these in lower case. */
  public enum State {
    /** In its cluster, or alone until it joins. */
    ALIVE,
    /** Announcing its leave. */
    LEAVING,
    /** Has left. Still answers, but cannot join again. */
    LEFT,
    /** Has stopped. */
    SHUTDOWN
  }

  private static final String STOPPED = "this member has stopped";

  private final Keyring keyring;
  private final KeyQueryHandler keyQueries;
  private final MemberLifecycle lifecycle = new MemberLifecycle();
  private final LamportClock memberClock = new LamportClock();
  private final SerfMemberTable table;
  private final PendingOperations operations = new PendingOperations();
  private final String self;
  private final SerfEngineConfig settings;
  private final Snapshot snapshot;
  private final Swim swim;
  private final EventPipeline events;
  private final KeyManager keyManager;
  private final GracefulLeave gracefulLeave;
  private final Reaper reaper;
  private final Reconnector reconnector;

  // Used by SerfDelegate, too.
  final SerfContext context;
  final Intents intents;
  final UserEvents userEvents;
  final Queries queries;
  final QueryResponder queryResponder;
  final LocalTags tags;
  final BroadcastQueues broadcastQueues;
  final MemberEventHandler memberEventHandler;
  final PushPullMerger pushPullMerger;
  final Coordinates coordinates;
  final NameConflict nameConflict;
  final SnapshotListener snapshotListener;

  /**
   * @param snapshot the state of an earlier run, and where this run records its own
   * @param identities shares equal identities between the instances of a process
   * @param random for choices of the protocol
   * @param nonces for encryption: cryptographically strong outside of simulations
   * @throws SerfException if the settings are invalid
   */
  public SerfInstance(
      SerfEngineConfig settings,
      SwimConfig swimConfig,
      Keyring keyring,
      Snapshot snapshot,
      Network network,
      Timers timers,
      SerfListener listener,
      Log log,
      Telemetry telemetry,
      Identities identities,
      RandomGenerator random,
      RandomGenerator nonces) {
    this.settings = settings;
    this.keyring = keyring;
    this.self = swimConfig.name();
    this.context = new SerfContext(timers, log, telemetry, random);
    this.snapshot = snapshot.withoutClocks(time -> !LamportClock.isPlausible(time, context));
    this.table =
        new SerfMemberTable(
            SerfMemberTable.MAX_MEMBERS,
            () -> context.errorBoundary().run("a change of members", listener::onMembersChanged));
    this.tags = new LocalTags(swimConfig, settings.tags());
    this.swim =
        new Swim(
            swimConfig,
            keyring,
            network,
            timers,
            new SerfDelegate(this),
            log,
            telemetry,
            identities,
            random,
            nonces);
    this.snapshotListener =
        snapshot.isNone()
            ? SnapshotListener.none()
            : new SnapshotRecorder(context, this.snapshot, memberClock);
    this.events = new EventPipeline(context, settings, snapshotListener, listener);
    this.broadcastQueues =
        new BroadcastQueues(
            context,
            () -> swimConfig.retransmits(table.size()),
            swimConfig.pacing().fairQueueing(),
            swim::scheduleEagerGossip,
            swim::maxBroadcastBytes);
    this.coordinates = new Coordinates(context, settings, self, table);
    this.keyQueries = new KeyQueryHandler(context, settings, keyring, listener);
    var recentIntents = new RecentIntents();
    var reapedMembers = new ReapedMembers();
    this.memberEventHandler =
        new MemberEventHandler(context, self, table, recentIntents, coordinates, events);
    this.intents =
        new Intents(
            context,
            settings,
            self,
            memberClock,
            lifecycle,
            table,
            recentIntents,
            reapedMembers,
            memberEventHandler,
            broadcastQueues,
            this::isAliveInSwim);
    this.userEvents = new UserEvents(context, settings, broadcastQueues, events);
    this.queryResponder = new QueryResponder(context, settings, table, swim);
    var internalQueries = new InternalQueries(context, self, table, keyQueries);
    this.queries =
        new Queries(
            context,
            settings,
            swimConfig,
            swim,
            table,
            broadcastQueues,
            queryResponder,
            new QueryMatcher(context, self, tags::tags),
            query -> deliver(query, internalQueries));
    this.pushPullMerger =
        new PushPullMerger(context, table, memberClock, queries.clock(), intents, userEvents);
    this.nameConflict = new NameConflict(context, settings, swim, lifecycle, queries, listener);
    this.keyManager = new KeyManager(swim, queries, operations);
    this.gracefulLeave =
        new GracefulLeave(
            context, settings, self, swim, lifecycle, intents, snapshotListener, operations);
    this.reaper =
        new Reaper(context, settings, table, recentIntents, reapedMembers, memberEventHandler);
    this.reconnector =
        new Reconnector(
            context,
            settings,
            lifecycle,
            table,
            reapedMembers,
            swim,
            pushPullMerger,
            intents,
            self);
  }

  private boolean isAliveInSwim(String name) {
    var member = swim.member(name);
    return member != null && !member.state().isGone();
  }

  private void deliver(IncomingQuery query, InternalQueries internalQueries) {
    snapshotListener.onQuery(query.lamportTime());
    if (InternalQueries.isInternal(query.name())) {
      internalQueries.answer(query);
    } else {
      events.publishRecorded(query.toEvent());
    }
  }

  /** Adds this member to its own table and starts all periodic tasks. Call it once. */
  public void start() {
    if (!snapshot.isNone()) {
      resume(snapshot.recoveredState());
    }
    snapshotListener.start();
    swim.start(snapshot.recoveredState().incarnation());
    broadcastQueues.start();
    reaper.start();
    reconnector.start(snapshot.recoveredState().alive());
  }

  /**
   * Continues after an earlier run: events and queries that it has delivered are not delivered
   * again.
   */
  private void resume(RecoveredState recoveredState) {
    memberClock.witness(recoveredState.clock());
    userEvents.clock().witness(recoveredState.eventClock());
    queries.clock().witness(recoveredState.queryClock());
    userEvents.ignoreBefore(recoveredState.eventClock() + 1);
    queries.ignoreBefore(recoveredState.queryClock() + 1);
  }

  /** Handles a datagram from the gossip socket. */
  public void onDatagram(Address from, byte[] datagram) {
    swim.onDatagram(from, datagram);
  }

  /**
   * Handles one complete message from an accepted stream. Returns the reply, or null to close the
   * stream without one.
   */
  public byte @Nullable [] onStream(Address from, byte[] request) {
    return swim.onStream(from, request);
  }

  /**
   * Joins a cluster through any of its members. Succeeds with the number of members that have
   * answered, at most two seconds after the first answer. If none answers, it fails with all
   * reasons.
   *
   * @param ignoreOld whether to drop user events from before the join
   */
  public void join(List<JoinTarget> targets, boolean ignoreOld, CompletionHandler<Integer> done) {
    if (!lifecycle.isAlive()) {
      done.failed(new SwimException("Serf can't Join after Leave or Shutdown"));
      return;
    }
    pushPullMerger.beginJoin(ignoreOld);
    swim.join(
        targets,
        () -> pushPullMerger.endJoin(ignoreOld),
        new JoinCompletion(intents, operations.register(done)));
  }

  /**
   * Replaces the seeds. From now on this member looks for a seed whenever no member is alive at its
   * address; if this member is alone, it starts at once. Without {@link
   * SerfEngineConfig#rejoinForever()} it stops when another member is known.
   */
  public void setSeeds(SeedResolver seeds) {
    setSeeds(seeds, true);
  }

  /**
   * As {@link #setSeeds(SeedResolver)}.
   *
   * @param ignoreOld whether to drop user events from before the first contact
   */
  public void setSeeds(SeedResolver seeds, boolean ignoreOld) {
    reconnector.setSeeds(seeds, ignoreOld);
  }

  /** Leaves gracefully. Succeeds when the leave had time to spread. The instance still answers. */
  public void leave(CompletionHandler<Void> done) {
    gracefulLeave.leave(done);
  }

  /**
   * Marks a failed member as left, in the whole cluster. Succeeds for unknown names, too.
   *
   * @param prune whether to forget the member at once, without a tombstone
   */
  public void forceLeave(String name, boolean prune, CompletionHandler<Void> done) {
    if (isStopped()) {
      done.failed(new SwimException(STOPPED));
      return;
    }
    CompletionHandler<Void> operation = operations.register(done);
    intents.broadcastLeave(
        name,
        prune,
        () -> CompletionHandler.succeed(operation),
        () -> operation.failed(new SwimException("timed out broadcasting node removal")));
  }

  /**
   * Stops at once, without announcing a leave. Delivers events that were held back for coalescing
   * and fails pending operations. Later calls have no effect.
   */
  public void shutdown() {
    if (isStopped()) {
      return;
    }
    if (lifecycle.state() != State.LEFT) {
      context.warn(() -> "serf: Shutdown without a Leave");
    }
    lifecycle.advance(State.SHUTDOWN);
    snapshotListener.stop();
    context.stop();
    swim.stop();
    events.flush();
    queries.collectors().closeAll();
    operations.failAll(STOPPED);
  }

  /**
   * Sends a user event to every member, this one included.
   *
   * @param coalesce whether receivers may coalesce it with others of the same name
   * @return the Lamport time of the event
   * @throws SerfException if it is too large, or this member has stopped
   */
  public long userEvent(String name, byte[] payload, boolean coalesce) {
    requireRunning();
    return userEvents.send(name, payload, coalesce);
  }

  /**
   * Sends a user event to some members only. Each acknowledges it, and gets it again until it does.
   * The event travels as a query: Serf's own members receive a query with that name, and may answer
   * it; Kserf's members receive a {@link ClusterEvent.User}, once, which is never coalesced.
   * Members that join later do not receive it.
   *
   * @param target selects the members, and says how long to wait for acks; acks are always
   *     requested
   * @param listener receives the acks until the deadline
   * @return the Lamport time of the event
   * @throws SerfException if it is too large as a user event, or with its targets as a query; if
   *     its name is reserved; or if this member has stopped
   */
  public long userEvent(String name, byte[] payload, QueryParams target, QueryListener listener) {
    requireRunning();
    if (InternalQueries.isInternal(name)) {
      throw new SerfException(
          "User events for some members cannot contain the '%s' prefix"
              .formatted(InternalQueries.PREFIX));
    }
    userEvents.requireWithinLimit(name, payload);
    return queries.sendEvent(name, payload, target, listener);
  }

  /**
   * Sends a query to the cluster. {@code listener} receives acks and responses until the deadline.
   *
   * @return the Lamport time of the query
   * @throws SerfException if the query is too large, its name is reserved, or this member has
   *     stopped
   */
  public long query(String name, byte[] payload, QueryParams params, QueryListener listener) {
    requireRunning();
    boolean plainPing = name.equals(InternalQueries.PING) && payload.length == 0;
    if (InternalQueries.isInternal(name) && !plainPing) {
      throw new SerfException("Queries cannot contain the '" + InternalQueries.PREFIX + "' prefix");
    }
    return queries.sendQuery(name, payload, params, listener);
  }

  /** Replaces this member's tags. Succeeds when the change has spread. */
  public void setTags(Map<String, String> newTags, CompletionHandler<Void> done) {
    try {
      tags.set(newTags);
    } catch (SerfException e) {
      done.failed(new SwimException(String.valueOf(e.getMessage()), e));
      return;
    }
    swim.updateMeta(settings.broadcastTimeout(), operations.register(done));
  }

  /** Adds a key to every keyring; {@code key} is base64 text as users type it. */
  public void installKey(String key, CompletionHandler<KeyResult> done) {
    runKeyOperation(KeyManager.INSTALL, key, done);
  }

  /** Makes an installed key the primary one, which encrypts. */
  public void useKey(String key, CompletionHandler<KeyResult> done) {
    runKeyOperation(KeyManager.USE, key, done);
  }

  /** Removes a key other than the primary one. */
  public void removeKey(String key, CompletionHandler<KeyResult> done) {
    runKeyOperation(KeyManager.REMOVE, key, done);
  }

  /**
   * Replaces the keys and cleartext settings of this member only, see {@link Keyring}. The first
   * key is the primary; without keys encryption is off. If it fails, nothing changes.
   */
  public void setEncryption(
      List<byte[]> keys, boolean acceptClear, boolean sendClear, CompletionHandler<Void> done) {
    if (isStopped()) {
      done.failed(new SwimException(STOPPED));
      return;
    }
    keyQueries.setEncryption(keys, acceptClear, sendClear, operations.register(done));
  }

  public void listKeys(CompletionHandler<KeyResult> done) {
    runKeyOperation(KeyManager.LIST, "", done);
  }

  private void runKeyOperation(String query, String key, CompletionHandler<KeyResult> done) {
    if (isStopped()) {
      done.failed(new SwimException(STOPPED));
      return;
    }
    keyManager.run(query, key, done);
  }

  private boolean isStopped() {
    return lifecycle.state() == State.SHUTDOWN;
  }

  private void requireRunning() {
    if (isStopped()) {
      throw new SerfException(STOPPED);
    }
  }

  public State state() {
    return lifecycle.state();
  }

  /**
   * This member as it sees itself.
   *
   * @throws IllegalStateException before {@link #start()}
   */
  public SerfMember localMember() {
    MemberRecord record = table.find(self);
    if (record == null) {
      throw new IllegalStateException("not started");
    }
    return record.member();
  }

  /**
   * All members in the order in which they became known, including failed and left ones that are
   * not reaped yet.
   */
  public List<SerfMember> members() {
    return table.all().stream().map(MemberRecord::member).toList();
  }

  /** A member in any status, or null if the name is unknown. */
  public @Nullable SerfMember member(String name) {
    MemberRecord record = table.find(name);
    return record == null ? null : record.member();
  }

  /** Serf's {@code stats}, section {@code serf}. */
  public Map<String, String> stats() {
    return new Stats(
            swim, table, memberClock, userEvents, queries, broadcastQueues, keyring, coordinates)
        .toMap();
  }

  /** See {@link Swim#suspects()}. */
  public List<String> suspects() {
    return swim.suspects();
  }

  /** See {@link Swim#transportFailures()}. */
  public List<TransportFailure> transportFailures() {
    return swim.transportFailures();
  }

  /** The numbers of queued broadcasts. */
  public QueueDepths queueDepths() {
    return broadcastQueues.depths(swim.queueDepth());
  }

  /** Whether this member is alone, and still tries members that it knew before. */
  public boolean isRejoining() {
    return reconnector.isRejoining();
  }

  /** The cached network coordinate of a member, or null. */
  public @Nullable Coordinate coordinate(String name) {
    return coordinates.find(name);
  }
}
