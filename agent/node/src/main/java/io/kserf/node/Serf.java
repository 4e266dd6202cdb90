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
import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster, to embed in an application.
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
 * <p>Thread-safe. Methods that say "blocks" wait for the cluster, usually for a few seconds. The
 * others wait only for the member's event loop, usually for less than a millisecond. Methods that
 * block throw an {@link IllegalStateException} on the event loop itself, where of the application's
 * code only {@link SerfConfig#log} and {@link SerfConfig#telemetry} run.
 *
 * <p>If the cluster or this member rejects a call, it throws a {@link SerfException}, with Serf's
 * message where Serf has one. After {@link #close()} every call does, except {@link #state()},
 * {@link #stopped()}, {@link #awaitStop()}, those that subscribe, and close itself. If a thread is
 * interrupted while it waits, it gets a SerfException, with its interrupt status set.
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
   * Binds and starts a member, which is alone in its cluster until it joins. Blocks until it is
   * bound. Resolves host names in {@link SerfConfig#bind} and {@link SerfConfig#advertise} on the
   * calling thread.
   *
   * @throws SerfException if the config is invalid or the address cannot be bound; then nothing
   *     keeps running
   */
  public static Serf create(SerfConfig config) {
    return new Serf(NettyShell.start(config));
  }

  /** As {@link #join(Collection, boolean)} without replay. */
  public int join(Collection<String> addresses) {
    return join(addresses, false);
  }

  /**
   * Joins the cluster of the members at these addresses. One answer is enough; more addresses help
   * to reunite a cluster that was split. Blocks until all addresses have answered or failed, but at
   * most two seconds after the first answer: an address without an answer takes ten seconds to
   * fail. Later answers are still merged.
   *
   * <p>Names are resolved by the system, all at the same time. Every address of a name is tried;
   * one that does not answer delays the next by at most 250 ms.
   *
   * @param addresses {@code [name/]host[:port]}, IPv6 with a port in brackets; the default port is
   *     the one that is bound here
   * @param replay whether to deliver user events from before the join
   * @return how many addresses have answered, this member's own included if it is listed
   * @throws SerfException if none has answered, with the reason for each, or if this member has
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

  /** As {@link #addSeeds(Collection, boolean)} without replay. */
  public void addSeeds(Collection<String> addresses) {
    addSeeds(addresses, false);
  }

  /**
   * Adds addresses to those of {@link SerfConfig#seeds}; returns at once. Without {@link
   * SerfConfig#rejoinForever} this member stops trying them when it knows another member.
   *
   * @param replay whether to deliver user events from before the first contact
   */
  public void addSeeds(Collection<String> addresses, boolean replay) {
    var copy = List.copyOf(addresses);
    loop.run(() -> shell.addSeeds(copy, replay));
  }

  /**
   * Leaves the cluster, so that other members do not report a failure. Blocks until the leave is
   * announced and had time to spread: a second or two by default. The member stays bound and
   * answers until {@link #close()}, but cannot join again.
   *
   * @throws SerfException if it is leaving already
   */
  public void leave() {
    loop.<Void>await(instance::leave);
  }

  /**
   * Stops at once, without announcing a leave: call {@link #leave()} first for a graceful end.
   * Returns when all sockets and threads of this member are closed. Idempotent, and not
   * interruptible.
   *
   * <p>Calls that wait for the cluster fail, and so do queries that are still open. Subscribers get
   * the events that are queued for them and then {@code onComplete}, on their own threads.
   */
  @Override
  public void close() {
    shell.stop();
  }

  /**
   * Completes when this member has stopped: with an empty text after {@link #close()}, else with
   * the reason. The only reason is a name conflict: another member has the same name and has won
   * the cluster's vote ({@link SerfConfig#nameConflictResolution}).
   */
  public CompletionStage<Void> stopped() {
    return shell.stopped();
  }

  /** Blocks until this member has stopped, and returns the reason as {@link #stopped()} does. */
  public void awaitStop() {
    loop.requireOtherThread();
    EngineEventLoop.awaitResult(shell.stopped());
  }

  /** This member as it sees itself. */
  public SerfMember localMember() {
    return loop.call(instance::localMember);
  }

  /**
   * All known members in every status, this one included, in the order in which they became known.
   * Returns the same list until something changes. To follow changes use {@link #watchMembers()},
   * which misses none.
   */
  public List<SerfMember> members() {
    return shell.members();
  }

  /** A member in any status; empty if the name is unknown. */
  public Optional<SerfMember> member(String name) {
    return loop.call(() -> Optional.ofNullable(instance.member(name)));
  }

  /** Publishes the members: the current state first, then each change. */
  public MembershipPublisher watchMembers() {
    return new MembershipPublisher(shell.memberChanges, shell::members);
  }

  /**
   * Events, coalesced as configured. A query's deadline is in {@link System#nanoTime()}, and its
   * responder is thread-safe.
   */
  public SerfEvents events() {
    return new SerfEvents(shell.events);
  }

  /** As {@link #events()}, but as they happen, before coalescing. */
  public SerfEvents rawEvents() {
    return new SerfEvents(shell.rawEvents);
  }

  /** Whether this member has encryption keys. */
  public boolean isEncrypted() {
    return loop.call(shell.keyring::isEnabled);
  }

  /**
   * Sends an event to all members, this one included. Nearly all members receive it, once, within
   * about a second; gossip does not guarantee delivery. To know which members have received it,
   * send a {@link #query}.
   *
   * @param payload together with the name at most {@link SerfConfig#userEventSizeLimit} bytes, 512
   *     by default
   * @param coalesce whether receivers may drop all but the newest event of this name
   */
  public void userEvent(String name, byte[] payload, boolean coalesce) {
    byte[] payloadCopy = payload.clone();
    loop.run(() -> instance.userEvent(name, payloadCopy, coalesce));
  }

  /**
   * As {@link #userEvent(String, byte[], boolean)}, but does not wait for the event loop. So a
   * burst of events needs fewer packets. Events are sent in the order of these calls.
   *
   * @return the Lamport time of the event. It completes on the event loop: dependent stages must
   *     not block
   */
  public CompletableFuture<Long> userEventAsync(String name, byte[] payload, boolean coalesce) {
    byte[] payloadCopy = payload.clone();
    return loop.start(done -> done.succeeded(instance.userEvent(name, payloadCopy, coalesce)));
  }

  /**
   * Sends an event to some members only, and returns at once. The returned {@link Query} collects
   * the acks:
   *
   * <pre>{@code
   * var prod = QueryParams.DEFAULT.tag("env", "^prod$");
   * Set<String> acks = serf.userEvent("deploy", payload, prod).awaitAcks(List.of("web1", "web2")).acks();
   * }</pre>
   *
   * <p>Members receive it as a user event, once, and never coalesced. Members that run Serf instead
   * of Kserf receive a query with that name; the result includes their responses. An ack means that
   * the event has arrived, not that it was handled. Members that join later do not receive it.
   *
   * @param name not with the prefix {@code _serf_}
   * @param payload as for {@link #userEvent(String, byte[], boolean)}, and together with the target
   *     at most {@link SerfConfig#querySizeLimit} bytes
   * @param target selects the members, and says how long to wait for acks, which are always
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
   * Sends a query to the cluster, this member included, and returns at once. Members receive a
   * {@link io.kserf.serf.ClusterEvent.Query}. The returned {@link Query} collects their responses.
   *
   * @param name not with the prefix {@code _serf_}, which Serf reserves; only {@code _serf_ping}
   *     without a payload is allowed, and all members acknowledge it
   * @param payload with its envelope at most {@link SerfConfig#querySizeLimit} bytes, 1,024 by
   *     default
   */
  public Query query(String name, byte[] payload, QueryParams params) {
    byte[] payloadCopy = payload.clone();
    var query = new Query(name);
    return query.sentAt(
        loop.call(
            () -> instance.query(name, payloadCopy, params, query.listener(shell::isStopping))));
  }

  /**
   * Replaces all tags. Blocks until the change has spread.
   *
   * @param tags at most 512 bytes when encoded
   */
  public void setTags(Map<String, String> tags) {
    var copy = Map.copyOf(tags);
    loop.<Void>await(done -> instance.setTags(copy, done));
  }

  /**
   * Marks a failed member as left, so that the cluster stops trying to reach it. Blocks until this
   * has spread. If the member is alive, it refutes this.
   *
   * @param prune whether all members forget it at once
   */
  public void forceLeave(String name, boolean prune) {
    loop.<Void>await(done -> instance.forceLeave(name, prune, done));
  }

  /**
   * Adds a key to every member's keyring. To change the key of a cluster, install the new one, then
   * call {@link #useKey}, then {@link #removeKey} for the old one. Continue only if the result's
   * error is empty: a member without the new key cannot decrypt messages of members that use it.
   * Blocks until all members have answered or the query times out.
   *
   * @param key base64 of 16, 24 or 32 bytes
   */
  public KeyResult installKey(String key) {
    return loop.await(done -> instance.installKey(key, done));
  }

  /** Makes an installed key the primary one, which encrypts. Blocks as {@link #installKey}. */
  public KeyResult useKey(String key) {
    return loop.await(done -> instance.useKey(key, done));
  }

  /** Removes a key. The primary one cannot be removed. Blocks as {@link #installKey}. */
  public KeyResult removeKey(String key) {
    return loop.await(done -> instance.removeKey(key, done));
  }

  /**
   * Replaces the keys and cleartext settings of this member only, at once. Use it to turn
   * encryption on or off in a running cluster, see {@link SerfConfig#clear}. The keys survive a
   * restart only with a keyring file; the cleartext settings never do. Blocks until the keyring
   * file is written.
   *
   * @param keys base64 of 16, 24 or 32 bytes, the primary first; empty turns encryption off
   * @param acceptClear whether to accept clear messages as well
   * @param sendClear whether this member sends clear messages; requires {@code acceptClear}
   * @throws SerfException if a key has a wrong size, or if the keyring file would be empty or
   *     cannot be written; then nothing changes
   */
  public void setEncryption(List<String> keys, boolean acceptClear, boolean sendClear) {
    if (keys.isEmpty() && shell.config.keyringFile != null) {
      throw new SerfException(
          "the keyring file cannot be empty (start this member without it to turn encryption off)");
    }
    List<byte[]> decoded = keys.stream().map(KeyText::decode).toList();
    loop.<Void>await(done -> instance.setEncryption(decoded, acceptClear, sendClear, done));
  }

  /** The installed keys, and how many members have each. Blocks as {@link #installKey}. */
  public KeyResult listKeys() {
    return loop.await(instance::listKeys);
  }

  /** The life cycle state of this member. */
  public SerfState state() {
    return shell.isStopping() ? SerfState.SHUTDOWN : loop.call(instance::state);
  }

  /** Serf's {@code stats}, section {@code serf}. */
  public Map<String, String> stats() {
    return loop.call(instance::stats);
  }

  /**
   * Members that this one has reached only by UDP or only by TCP in the last five minutes. Probably
   * a firewall blocks the other.
   */
  public List<TransportFailure> transportFailures() {
    return loop.call(instance::transportFailures);
  }

  /** The numbers of queued broadcasts. */
  public QueueDepths queueDepths() {
    return loop.call(instance::queueDepths);
  }

  /**
   * Whether this member is alone, and still tries members that it knew before, such as those of its
   * snapshot. It does so for a week.
   */
  public boolean isRejoining() {
    return loop.call(instance::isRejoining);
  }

  /** The network coordinate of a member as known here, or null. */
  public @Nullable Coordinate coordinate(String name) {
    return loop.call(() -> instance.coordinate(name));
  }

  /** Returns the label and a copy of the keyring that this member currently uses. */
  public GossipCredentials credentials() {
    return new GossipCredentials(shell.config.label, loop.call(shell.keyring::copy));
  }
}
