package io.kserf.serf.instance;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.Coordinate;
import io.kserf.serf.KeyResult;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.QueryParams;
import io.kserf.serf.QueueDepths;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.serf.SerfState;
import io.kserf.serf.coordinate.Coordinates;
import io.kserf.serf.event.EventPipeline;
import io.kserf.serf.event.UserEvents;
import io.kserf.serf.gossip.BroadcastQueues;
import io.kserf.serf.gossip.LamportClock;
import io.kserf.serf.keys.KeyManager;
import io.kserf.serf.keys.KeyQueryHandler;
import io.kserf.serf.membership.GracefulLeave;
import io.kserf.serf.membership.Intents;
import io.kserf.serf.membership.LocalTags;
import io.kserf.serf.membership.MemberEventHandler;
import io.kserf.serf.membership.MemberRecord;
import io.kserf.serf.membership.PushPullMerger;
import io.kserf.serf.membership.ReapedMembers;
import io.kserf.serf.membership.Reaper;
import io.kserf.serf.membership.RecentIntents;
import io.kserf.serf.membership.Reconnector;
import io.kserf.serf.membership.SeedResolver;
import io.kserf.serf.membership.SerfMemberTable;
import io.kserf.serf.query.IncomingQuery;
import io.kserf.serf.query.Queries;
import io.kserf.serf.query.QueryListener;
import io.kserf.serf.query.QueryMatcher;
import io.kserf.serf.query.QueryResponder;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.runtime.SerfListener;
import io.kserf.serf.snapshot.RecoveredState;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.serf.snapshot.SnapshotRecorder;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A member of a Serf cluster, as a state machine without I/O. It adds tags, user events, queries,
 * keys and coordinates to a {@link Swim}.
 *
 * <p>All calls must come from one thread, and the instance calls its collaborators on that thread.
 * No call blocks, and input from the network never causes an exception.
 */
public final class SerfInstance {
  private static final String STOPPED = "this member has stopped";

  private final Keyring keyring;
  private final KeyQueryHandler keyQueries;

  private final LamportClock memberClock = new LamportClock();
  private final SerfMemberTable table;
  private final PendingOperations operations = new PendingOperations();

  private final Snapshot snapshot;
  private final Swim swim;
  private final EventPipeline events;
  private final KeyManager keyManager;
  private final GracefulLeave gracefulLeave;
  private final Reaper reaper;
  private BooleanSupplier hasProblems = () -> false;
  private final Reconnector reconnector;

  // SerfDelegate also uses these fields.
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
  final SnapshotRecorder recorder;

  /**
   * @param snapshot the state of an earlier run, and the store for this run
   * @param identities shares equal identities between the instances in a process
   * @param random the source of the protocol's random choices
   * @param nonces the source of encryption nonces; must be cryptographically strong outside of
   *     simulations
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

    this.keyring = keyring;

    this.context = new SerfContext(settings, swimConfig.name(), timers, log, telemetry, random);
    this.snapshot = snapshot.withoutClocks(time -> !LamportClock.isPlausible(time, context));
    this.table =
        new SerfMemberTable(
            SerfMemberTable.MAX_MEMBERS,
            () -> context.guard("a member list change", listener::onMembersChanged));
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
    this.recorder = new SnapshotRecorder(context, this.snapshot, memberClock);
    this.events = new EventPipeline(context, recorder, listener);
    this.broadcastQueues =
        new BroadcastQueues(
            context,
            () -> swimConfig.retransmits(table.size()),
            swimConfig.pacing().fairQueueing(),
            swim::scheduleEagerGossip,
            swim::maxBroadcastBytes);
    this.coordinates = new Coordinates(context, name -> table.find(name) != null);
    this.keyQueries = new KeyQueryHandler(context, keyring, listener);
    var recentIntents = new RecentIntents();
    var reapedMembers = new ReapedMembers();
    this.memberEventHandler =
        new MemberEventHandler(context, table, recentIntents, coordinates, events);
    this.intents =
        new Intents(
            context,
            memberClock,
            table,
            recentIntents,
            reapedMembers,
            memberEventHandler,
            broadcastQueues,
            this::isAliveInSwim);
    this.userEvents = new UserEvents(context, broadcastQueues, events);
    this.queryResponder = new QueryResponder(context, table, swim);

    this.queries =
        new Queries(
            context,
            swimConfig,
            swim,
            table,
            broadcastQueues,
            queryResponder,
            new QueryMatcher(context, tags::tags),
            this::deliver);
    this.pushPullMerger =
        new PushPullMerger(context, table, memberClock, queries.clock(), intents, userEvents);
    this.nameConflict = new NameConflict(context, swim, queries, listener);
    this.keyManager = new KeyManager(swim, queries, operations);
    this.gracefulLeave = new GracefulLeave(context, swim, intents, recorder, operations);
    this.reaper = new Reaper(context, table, recentIntents, reapedMembers, memberEventHandler);
    this.reconnector =
        new Reconnector(context, table, reapedMembers, swim, pushPullMerger, intents);
  }

  private boolean isAliveInSwim(String name) {
    var member = swim.member(name);
    return member != null && !member.state().isGone();
  }

  /** Serf's own queries are answered here. A ping needs only the ack, which was already sent. */
  private void deliver(IncomingQuery query) {
    recorder.onQuery(query.lamportTime());
    if (!Queries.isInternal(query.name())) {
      events.publishRecorded(query.toEvent());
    } else if (query.name().equals(NameConflict.QUERY)) {
      nameConflict.answer(query, table);
    } else if (Queries.asksForProblems(query.name(), query.payload())) {
      if (hasProblems.getAsBoolean()) {
        query.respondOrLog(new byte[0]);
      }
    } else if (!query.name().equals(Queries.PING) && !keyQueries.answer(query)) {
      context.reject(() -> "serf: Unhandled internal query '" + query.name() + "'");
    }
  }

  /** Adds this member to its own table and starts all periodic tasks. Call it once. */
  public void start() {
    if (snapshot.store() != null) {
      resume(snapshot.recoveredState());
    }
    recorder.start();
    swim.start(snapshot.recoveredState().incarnation());
    broadcastQueues.start();
    reaper.start();
    reconnector.start(snapshot.recoveredState().alive());
  }

  /** Restores the clocks of an earlier run, so that no event or query is delivered twice. */
  private void resume(RecoveredState recoveredState) {
    memberClock.witness(recoveredState.clock());
    userEvents.clock().witness(recoveredState.eventClock());
    queries.clock().witness(recoveredState.queryClock());
    userEvents.ignoreBefore(recoveredState.eventClock() + 1);
    queries.ignoreBefore(recoveredState.queryClock() + 1);
  }

  /** Handles a packet from the UDP socket. */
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
   * Joins a cluster through any of its members. The operation succeeds with the number of members
   * that responded, at most two seconds after the first response. If no member responds, it fails
   * with the reason for each.
   *
   * @param ignoreOld whether to drop user events from before the join
   */
  public void join(List<JoinTarget> targets, boolean ignoreOld, CompletionHandler<Integer> done) {
    if (!context.isAlive()) {
      done.failed(new SwimException("Serf can't Join after Leave or Shutdown"));
      return;
    }
    pushPullMerger.beginJoin(ignoreOld);
    CompletionHandler<Integer> operation = operations.register(done);
    Consumer<Integer> announce =
        contacts -> {
          // Only now is the Lamport time of the intent later than all received times.
          if (contacts > 0) {
            intents.announceJoin();
          }
          operation.succeeded(contacts);
        };
    swim.join(
        targets,
        () -> pushPullMerger.endJoin(ignoreOld),
        CompletionHandler.of(announce, operation::failed));
  }

  /**
   * Replaces the seeds. This member then contacts a seed whenever no member is alive at the seed's
   * address, starting immediately if it is alone. Without {@link SerfEngineConfig#rejoinForever()},
   * it stops once it knows another member.
   *
   * @param ignoreOld whether to drop user events from before the first contact
   */
  public void setSeeds(SeedResolver seeds, boolean ignoreOld) {
    reconnector.setSeeds(seeds, ignoreOld);
  }

  /** Leaves gracefully, and succeeds once that has spread. The instance keeps responding. */
  public void leave(CompletionHandler<Void> done) {
    gracefulLeave.leave(done);
  }

  /**
   * Marks a failed member as left in the whole cluster. An unknown name is not an error.
   *
   * @param prune whether to remove the member immediately, without a tombstone
   */
  public void forceLeave(String name, boolean prune, CompletionHandler<Void> done) {
    ifRunning(done, () -> intents.broadcastLeave(name, prune, operations.register(done)));
  }

  /**
   * Stops immediately, without announcing a leave. Events that were held back for coalescing are
   * delivered, and pending operations fail. Later calls have no effect.
   */
  public void shutdown() {
    if (isStopped()) {
      return;
    }
    if (context.state() != SerfState.LEFT) {
      context.warn(() -> "serf: Shutdown without a Leave");
    }

    recorder.stop();
    context.stop();
    swim.stop();
    events.flush();
    queries.collectors().closeAll();
    operations.failAll(STOPPED);
  }

  /**
   * Sends a user event to every member, including this one.
   *
   * @param coalesce whether receivers may merge the event with others of the same name
   * @return the Lamport time of the event
   * @throws SerfException if the event is too large, or this member has stopped
   */
  public long userEvent(String name, byte[] payload, boolean coalesce) {
    requireRunning();
    return userEvents.send(name, payload, coalesce);
  }

  /**
   * Sends a targeted user event, and retransmits it to each target until the target acknowledges
   * it. The event is sent as a query. HashiCorp's agents receive a query with this name and may
   * respond to it. Kserf members receive one {@link ClusterEvent.User}, which is never coalesced.
   * Members that join later do not receive the event.
   *
   * @param target selects the members and sets the timeout. Acks are always requested
   * @param listener receives the acks until the deadline
   * @return the Lamport time of the event
   * @throws SerfException if the event exceeds the size limit of user events or, with its filters,
   *     of queries; if its name is reserved; or if this member has stopped
   */
  public long userEvent(String name, byte[] payload, QueryParams target, QueryListener listener) {
    requireRunning();
    if (Queries.isInternal(name)) {
      throw new SerfException(
          "Targeted user events cannot contain the '%s' prefix".formatted(Queries.PREFIX));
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
    boolean plainPing = name.equals(Queries.PING) && payload.length == 0;
    if (Queries.isInternal(name) && !plainPing && !Queries.asksForProblems(name, payload)) {
      throw new SerfException("Queries cannot contain the '" + Queries.PREFIX + "' prefix");
    }
    return queries.sendQuery(name, payload, params, listener);
  }

  /** Sets whether this member responds to a query that {@link Queries#asksForProblems}. */
  public void reportProblemsIf(BooleanSupplier condition) {
    hasProblems = condition;
  }

  /** Replaces this member's tags. Succeeds when the change has spread. */
  public void setTags(Map<String, String> newTags, CompletionHandler<Void> done) {
    try {
      tags.set(newTags);
    } catch (SerfException e) {
      done.failed(new SwimException(String.valueOf(e.getMessage()), e));
      return;
    }
    swim.updateMeta(context.settings().broadcastTimeout(), operations.register(done));
  }

  /** Adds a base64-encoded key to the keyring of every member. */
  public void installKey(String key, CompletionHandler<KeyResult> done) {
    ifRunning(done, () -> keyManager.run(KeyManager.INSTALL, key, done));
  }

  /** Makes an installed key the primary key, which members use to encrypt. */
  public void useKey(String key, CompletionHandler<KeyResult> done) {
    ifRunning(done, () -> keyManager.run(KeyManager.USE, key, done));
  }

  /** Removes a key from every member. The primary key cannot be removed. */
  public void removeKey(String key, CompletionHandler<KeyResult> done) {
    ifRunning(done, () -> keyManager.run(KeyManager.REMOVE, key, done));
  }

  /**
   * Replaces the keys and cleartext settings of this member only; see {@link Keyring}. The first
   * key becomes the primary key, and an empty list turns encryption off. A failure changes nothing.
   */
  public void setEncryption(
      List<byte[]> keys, boolean acceptClear, boolean sendClear, CompletionHandler<Void> done) {
    ifRunning(
        done,
        () -> keyQueries.setEncryption(keys, acceptClear, sendClear, operations.register(done)));
  }

  public void listKeys(CompletionHandler<KeyResult> done) {
    ifRunning(done, () -> keyManager.run(KeyManager.LIST, "", done));
  }

  private void ifRunning(CompletionHandler<?> done, Runnable operation) {
    if (isStopped()) {
      done.failed(new SwimException(STOPPED));
    } else {
      operation.run();
    }
  }

  private boolean isStopped() {
    return context.state() == SerfState.SHUTDOWN;
  }

  private void requireRunning() {
    if (isStopped()) {
      throw new SerfException(STOPPED);
    }
  }

  public SerfState state() {
    return context.state();
  }

  /**
   * Returns this member as it sees itself.
   *
   * @throws IllegalStateException before {@link #start()}
   */
  public SerfMember localMember() {
    MemberRecord record = table.find(context.self());
    if (record == null) {
      throw new IllegalStateException("not started");
    }
    return record.member();
  }

  /**
   * Returns all members in the order in which they became known, including members that failed or
   * left and have not been reaped.
   */
  public List<SerfMember> members() {
    return table.all().stream().map(MemberRecord::member).toList();
  }

  /** Returns the member with this name, whatever its status, or null if the name is unknown. */
  public @Nullable SerfMember member(String name) {
    MemberRecord record = table.find(name);
    return record == null ? null : record.member();
  }

  /** Returns the {@code serf} section of the statistics, with Serf's names and order. */
  public Map<String, String> stats() {
    QueueDepths depths = queueDepths();
    var stats = new LinkedHashMap<String, String>();
    stats.put("members", String.valueOf(table.size()));
    stats.put("failed", String.valueOf(table.count(MemberStatus.FAILED)));
    stats.put("left", String.valueOf(table.count(MemberStatus.LEFT)));
    stats.put("health_score", String.valueOf(swim.healthScore()));
    stats.put("member_time", String.valueOf(memberClock.time()));
    stats.put("event_time", String.valueOf(userEvents.clock().time()));
    stats.put("query_time", String.valueOf(queries.clock().time()));
    stats.put("intent_queue", String.valueOf(depths.intents()));
    stats.put("event_queue", String.valueOf(depths.events()));
    stats.put("query_queue", String.valueOf(depths.queries()));
    stats.put("encrypted", String.valueOf(keyring.isEnabled()));
    if (keyring.isEnabled() && keyring.acceptsClear()) {
      stats.put("encrypt_accept_clear", "true");
      stats.put("encrypt_send_clear", String.valueOf(!keyring.encrypts()));
    }
    if (context.settings().coordinates()) {
      stats.put("coordinate_resets", String.valueOf(coordinates.resets()));
    }
    return stats;
  }

  /** See {@link Swim#transportFailures()}. */
  public List<TransportFailure> transportFailures() {
    return swim.transportFailures();
  }

  public QueueDepths queueDepths() {
    return broadcastQueues.depths(swim.queueDepth());
  }

  /** Returns whether this member is alone and still tries to reach members that it knew. */
  public boolean isRejoining() {
    return reconnector.isRejoining();
  }

  /** Returns the cached network coordinate of a member, or null. */
  public @Nullable Coordinate coordinate(String name) {
    return coordinates.find(name);
  }
}
