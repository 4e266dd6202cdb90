package io.kserf.node;

import io.kserf.node.address.ResolvedSeeds;
import io.kserf.node.loop.EngineEventLoop;
import io.kserf.serf.Coordinate;
import io.kserf.serf.KeyResult;
import io.kserf.serf.QueryParams;
import io.kserf.serf.QueueDepths;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.serf.SerfState;
import io.kserf.serf.instance.SerfInstance;
import io.kserf.serf.keys.KeyText;
import io.kserf.swim.JoinFailedException;
import io.kserf.swim.TransportFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A cluster member that is embedded in an application.
 *
 * <pre>{@code
 * try (var serf = Serf.create(SerfConfig.lan().name("web1").bind("10.0.0.1:7946").tag("role", "web"))) {
 *   serf.watchMembers().subscribe(cluster -> show(cluster.alive()));
 *   serf.events().subscribe(event -> log(event));
 *   serf.join(List.of("10.0.0.2"));
 *   serf.userEvent("deploy", payload, true);
 *   Map<String, String> loads = serf.query("load", new byte[0], QueryParams.DEFAULT).await().texts();
 *   serf.awaitStop();
 * }
 * }</pre>
 *
 * <p>This class is thread-safe. Methods that are documented to block wait for the cluster, usually
 * for a few seconds. All other methods only wait for the member's event loop, usually for less than
 * a millisecond. Blocking methods throw an {@link IllegalStateException} if they are called on the
 * event loop. The only application code that runs there is the {@link SerfConfig#log} and the
 * {@link SerfConfig#telemetry}.
 *
 * <p>A rejected call throws a {@link SerfException}, with Serf's message where one exists. After
 * {@link #close()}, every call is rejected except {@link #state()}, {@link #stopped()}, {@link
 * #awaitStop()}, subscriptions and further calls to close. A thread that is interrupted while it
 * waits gets a {@code SerfException} and keeps its interrupt status.
 */
public final class Serf implements AutoCloseable {
  private final NettyShell shell;
  private final EngineEventLoop loop;
  private final SerfInstance instance; // may only be used on the loop

  private Serf(NettyShell shell) {
    this.shell = shell;
    loop = shell.loop;
    instance = shell.instance;
  }

  /**
   * Binds the sockets and starts a member, which is alone in its cluster until it joins other
   * members. Host names in {@link SerfConfig#bind} and {@link SerfConfig#advertise} are resolved on
   * the calling thread.
   *
   * @throws SerfException if the configuration is invalid or the address cannot be bound. In that
   *     case, nothing is left running
   */
  public static Serf create(SerfConfig config) {
    return new Serf(NettyShell.start(config));
  }

  /** Like {@link #join(Collection)}, with one address. */
  public int join(String address) {
    return join(List.of(address));
  }

  /** Like {@link #join(Collection, boolean)}, without replaying earlier events. */
  public int join(Collection<String> addresses) {
    return join(addresses, false);
  }

  /**
   * Joins the cluster of the members at these addresses. One response is enough, but more addresses
   * help to reunite a partitioned cluster. Blocks until every address has responded or failed,
   * which takes ten seconds for a silent address. After the first response, this method waits at
   * most two more seconds, and later responses are merged in the background.
   *
   * <p>Host names are resolved concurrently by the system resolver. Every address of a name is
   * tried, and a silent address delays the next one by at most 250 ms.
   *
   * @param addresses {@code [name/]host[:port]}, with brackets around an IPv6 address if a port
   *     follows. The default port is this member's port
   * @param replay whether to deliver user events that were sent before the join
   * @return the number of addresses that responded, including this member's own if it is listed
   * @throws SerfException if no address responded, with the reason for each, or if this member has
   *     left
   */
  public int join(Collection<String> addresses, boolean replay) {
    // Resolving names may take a long time, so it must not happen on the loop.
    loop.requireOtherThread();
    var seeds = ResolvedSeeds.resolve(addresses, shell.port);
    var reasons = new ArrayList<>(seeds.failures());
    if (!seeds.targets().isEmpty() || reasons.isEmpty()) {
      try {
        return loop.<Integer>await(done -> instance.join(seeds.targets(), !replay, done));
      } catch (SerfException e) {
        if (!(e.getCause() instanceof JoinFailedException unreachable)) {
          throw e;
        }
        reasons.addAll(unreachable.reasons());
      }
    }
    var failure = new JoinFailedException(reasons);
    throw new SerfException(String.valueOf(failure.getMessage()), failure);
  }

  /** Like {@link #addSeeds(Collection, boolean)}, without replaying earlier events. */
  public void addSeeds(Collection<String> addresses) {
    addSeeds(addresses, false);
  }

  /**
   * Adds addresses to the {@linkplain SerfConfig#seeds seeds} and returns immediately. If {@link
   * SerfConfig#rejoinForever} is off, this member stops trying the seeds once it knows another
   * member.
   *
   * @param replay whether to deliver user events that were sent before the first contact
   */
  public void addSeeds(Collection<String> addresses, boolean replay) {
    var copy = List.copyOf(addresses);
    loop.run(() -> shell.addSeeds(copy, replay));
  }

  /**
   * Makes this member respond when Kserf's operator asks which members have problems.
   *
   * @param condition is called on the gossip thread, and must not block
   */
  public void reportProblemsIf(BooleanSupplier condition) {
    loop.run(() -> instance.reportProblemsIf(condition));
  }

  /**
   * Leaves the cluster, so that other members do not report a failure. Blocks until the leave has
   * had time to propagate, which takes a second or two by default. The member keeps responding
   * until {@link #close()}, but cannot join again.
   *
   * @throws SerfException if this member is already leaving
   */
  public void leave() {
    loop.<Void>await(instance::leave);
  }

  /**
   * Stops this member without announcing a leave. For a graceful shutdown, call {@link #leave()}
   * first. Returns when all sockets and threads of this member are closed. This method is
   * idempotent and ignores interrupts.
   *
   * <p>Blocked calls and open queries fail. Subscribers receive their queued events, followed by
   * {@code onComplete}.
   */
  @Override
  public void close() {
    shell.stop();
  }

  /**
   * Returns a stage that completes when this member has stopped. It completes normally after {@link
   * #close()}. It fails with a {@link SerfException} if the member stopped because it lost a
   * {@linkplain SerfConfig#nameConflictResolution name conflict}.
   */
  public CompletionStage<Void> stopped() {
    return shell.stopped();
  }

  /**
   * Blocks until this member has stopped.
   *
   * @throws SerfException if the member stopped because it lost a name conflict
   */
  public void awaitStop() {
    loop.requireOtherThread();
    EngineEventLoop.awaitResult(shell.stopped());
  }

  /** Returns this member's own entry in the member list. */
  public SerfMember localMember() {
    return loop.call(instance::localMember);
  }

  /**
   * Returns all known members in any status, including this member, in the order in which they were
   * discovered. The same list is returned until something changes. To follow changes without
   * missing any, use {@link #watchMembers()}.
   */
  public List<SerfMember> members() {
    return shell.members();
  }

  /** Returns the member with this name, in any status. */
  public Optional<SerfMember> member(String name) {
    return loop.call(() -> Optional.ofNullable(instance.member(name)));
  }

  /** Returns a publisher of the current members and of every later change. */
  public MembershipPublisher watchMembers() {
    return new MembershipPublisher(shell.memberChanges, shell::members);
  }

  /**
   * Returns a publisher of events, which are coalesced as configured. The deadline of a received
   * query is a {@link System#nanoTime()} value, and its responder is thread-safe.
   */
  public SerfEvents events() {
    return new SerfEvents(shell.events);
  }

  /** Like {@link #events()}, but without coalescing. */
  public SerfEvents rawEvents() {
    return new SerfEvents(shell.rawEvents);
  }

  /** Returns whether this member has encryption keys. */
  public boolean isEncrypted() {
    return loop.call(shell.keyring::isEnabled);
  }

  /**
   * Sends an event to all members, including this member. Nearly all members receive it exactly
   * once within about a second, but gossip does not guarantee delivery. To find out which members
   * have received a message, send a {@link #query} instead.
   *
   * @param payload limited, together with the name, to {@link SerfConfig#userEventSizeLimit} bytes
   *     (512 by default)
   * @param coalesce whether receivers may drop all but the newest event with this name
   */
  public void userEvent(String name, byte[] payload, boolean coalesce) {
    byte[] payloadCopy = payload.clone();
    loop.run(() -> instance.userEvent(name, payloadCopy, coalesce));
  }

  /**
   * Like {@link #userEvent(String, byte[], boolean)}, but does not wait for the event loop, so a
   * burst of events needs fewer packets. Events are sent in the order of the calls.
   *
   * @return a future for the Lamport time of the event. It completes on the event loop, so
   *     dependent stages must not block
   */
  public CompletableFuture<Long> userEventAsync(String name, byte[] payload, boolean coalesce) {
    byte[] payloadCopy = payload.clone();
    return loop.start(done -> done.succeeded(instance.userEvent(name, payloadCopy, coalesce)));
  }

  /**
   * Sends an event to selected members, and returns immediately. The returned {@link Query}
   * collects the acks:
   *
   * <pre>{@code
   * var prod = QueryParams.DEFAULT.tag("env", "^prod$");
   * Set<String> acks = serf.userEvent("deploy", payload, prod).awaitAcks(List.of("web1", "web2")).acks();
   * }</pre>
   *
   * <p>Members receive it once, as a user event that is never coalesced. Members that run Serf
   * instead of Kserf receive a query with the same name, and the result includes their responses.
   * An ack means that the event has arrived, not that it has been handled. Members that join later
   * do not receive the event.
   *
   * @param name must not start with {@code _serf_}
   * @param payload limited like that of any user event and, together with the target, to {@link
   *     SerfConfig#querySizeLimit} bytes
   * @param target selects the members and sets how long to wait for acks, which are always
   *     requested
   */
  public Query userEvent(String name, byte[] payload, QueryParams target) {
    byte[] payloadCopy = payload.clone();
    var query = new Query(name);
    return query.sentAt(
        loop.call(
            () ->
                instance.userEvent(name, payloadCopy, target, query.listener(shell::isStopping))));
  }

  /**
   * Sends a query to the cluster, including this member, and returns immediately. Members receive a
   * {@link io.kserf.serf.ClusterEvent.Query}, and the returned {@link Query} collects their
   * responses.
   *
   * @param name must not start with {@code _serf_}, which Serf reserves. The exception is {@code
   *     _serf_ping} without a payload, which all members acknowledge
   * @param payload limited, together with its envelope, to {@link SerfConfig#querySizeLimit} bytes
   *     (1,024 by default)
   */
  public Query query(String name, byte[] payload, QueryParams params) {
    byte[] payloadCopy = payload.clone();
    var query = new Query(name);
    return query.sentAt(
        loop.call(
            () -> instance.query(name, payloadCopy, params, query.listener(shell::isStopping))));
  }

  /**
   * Replaces all tags. Blocks until the change has been broadcast.
   *
   * @param tags at most 512 bytes when encoded
   */
  public void setTags(Map<String, String> tags) {
    var copy = Map.copyOf(tags);
    loop.<Void>await(done -> instance.setTags(copy, done));
  }

  /**
   * Marks a failed member as left, so that the cluster stops trying to reach it. Blocks until the
   * change has been broadcast. A member that is alive refutes the change.
   *
   * @param prune whether all members also remove it from their lists immediately
   */
  public void forceLeave(String name, boolean prune) {
    loop.<Void>await(done -> instance.forceLeave(name, prune, done));
  }

  /**
   * Adds a key to every member's keyring. Blocks until all members have responded or the query
   * times out.
   *
   * <p>To rotate the key of a cluster, install the new key, call {@link #useKey}, and then call
   * {@link #removeKey} for the old key. Continue only if each step succeeds, because a member
   * without the new key cannot decrypt messages from the members that use it.
   *
   * @param key 16, 24 or 32 bytes in base64
   */
  public KeyResult installKey(String key) {
    return loop.await(done -> instance.installKey(key, done));
  }

  /** Makes an installed key the primary key, which encrypts. Blocks like {@link #installKey}. */
  public KeyResult useKey(String key) {
    return loop.await(done -> instance.useKey(key, done));
  }

  /** Removes a key other than the primary key. Blocks like {@link #installKey}. */
  public KeyResult removeKey(String key) {
    return loop.await(done -> instance.removeKey(key, done));
  }

  /**
   * Replaces the keys and cleartext settings of this member only. Use it to turn encryption on or
   * off in a running cluster, as described at {@link SerfConfig#clear}. The keys survive a restart
   * only if there is a keyring file, and the cleartext settings never do. Blocks until the keyring
   * file is written.
   *
   * @param keys 16, 24 or 32 bytes each in base64, primary key first. An empty list turns
   *     encryption off
   * @param acceptClear whether to also accept unencrypted messages
   * @param sendClear whether to send unencrypted messages; requires {@code acceptClear}
   * @throws SerfException if a key has the wrong size, or if the keyring file would be empty or
   *     cannot be written. In that case, nothing changes
   */
  public void setEncryption(List<String> keys, boolean acceptClear, boolean sendClear) {
    if (keys.isEmpty() && shell.config.keyringFile != null) {
      throw new SerfException(
          "the keyring file cannot be empty (start this member without it to turn encryption off)");
    }
    List<byte[]> decoded = keys.stream().map(KeyText::decode).toList();
    loop.<Void>await(done -> instance.setEncryption(decoded, acceptClear, sendClear, done));
  }

  /** Returns the installed keys and how many members have each. Blocks like {@link #installKey}. */
  public KeyResult listKeys() {
    return loop.await(instance::listKeys);
  }

  /** Returns the lifecycle state of this member. */
  public SerfState state() {
    return shell.isStopping() ? SerfState.SHUTDOWN : loop.call(instance::state);
  }

  /** Returns the {@code serf} section of Serf's {@code stats} command. */
  public Map<String, String> stats() {
    return loop.call(instance::stats);
  }

  /**
   * Returns the members that were reachable only over UDP or only over TCP in the last five
   * minutes.
   */
  public List<TransportFailure> transportFailures() {
    return loop.call(instance::transportFailures);
  }

  /** Returns the number of broadcasts in each queue. */
  public QueueDepths queueDepths() {
    return loop.call(instance::queueDepths);
  }

  /**
   * Returns whether this member is alone and still trying to reach members that it knew before,
   * such as those in its snapshot. It keeps trying for a week.
   */
  public boolean isRejoining() {
    return loop.call(instance::isRejoining);
  }

  /** Returns the last known network coordinate of a member, or null if there is none. */
  public @Nullable Coordinate coordinate(String name) {
    return loop.call(() -> instance.coordinate(name));
  }

  /** Returns the label and a copy of the keyring that this member currently uses. */
  public GossipCredentials credentials() {
    return new GossipCredentials(shell.config.label, loop.call(shell.keyring::copy));
  }
}
