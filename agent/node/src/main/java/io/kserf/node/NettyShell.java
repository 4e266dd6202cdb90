package io.kserf.node;

import io.kserf.node.address.AdvertisedAddress;
import io.kserf.node.address.DnsSeedResolver;
import io.kserf.node.address.HostName;
import io.kserf.node.loop.EngineEventLoop;
import io.kserf.node.loop.LoopTimers;
import io.kserf.node.storage.KeyringFile;
import io.kserf.node.storage.SnapshotFile;
import io.kserf.node.transport.BoundSockets;
import io.kserf.node.transport.InboundHandler;
import io.kserf.node.transport.NettyTransport;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.serf.instance.SerfInstance;
import io.kserf.serf.runtime.SerfListener;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ErrorBoundary;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link SerfInstance} on Netty: provides its sockets, timers and thread, catches its
 * exceptions, and passes on its events. The instance is used only on the event loop.
 */
final class NettyShell implements InboundHandler, SerfListener {
  private static final double NANOS_PER_MILLI = 1_000_000;

  final String name;
  final Log log;
  final SerfEvents events;
  final SerfEvents rawEvents;
  final MembershipPublisher membershipPublisher;

  /** The bound port, which is also the default port of other members. */
  final int port;

  private final EngineEventLoop loop;
  private final ErrorBoundary errorBoundary;
  private final LoopTimers timers;
  private final NettyTransport network;
  private final String label;
  private final Keyring keyring;
  private final @Nullable KeyringFile keyringFile;
  private final @Nullable SnapshotFile snapshotFile;
  private final SerfInstance instance;
  private final MemberListCache memberListCache;
  private final Set<String> seeds = new LinkedHashSet<>();
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final CompletableFuture<String> stopped = new CompletableFuture<>();

  /** Binds and starts a member. Blocks until it runs, alone in its cluster. */
  static NettyShell start(SerfConfig config) {
    config.validate();
    KeyringFile keyringFile =
        config.keyringFile() == null ? null : new KeyringFile(config.keyringFile());
    Keyring keyring = keyring(config, keyringFile);
    String name = config.name().isEmpty() ? hostName() : config.name();
    BoundSockets boundSockets = BoundSockets.bind(config.bind());
    EngineEventLoop loop = null;
    SnapshotFile snapshot = null;
    try {
      Address advertised =
          AdvertisedAddress.choose(config.advertise(), boundSockets.localAddress());
      SwimConfig swimConfig = config.swimConfig(name, advertised);
      loop = EngineEventLoop.of(name, config.eventLoopGroup());
      EngineEventLoop started = loop;
      // After the port is bound: another running agent may use the same snapshot.
      SnapshotFile opened = openSnapshot(config, name, loop);
      snapshot = opened;
      return started.call(
          () ->
              new NettyShell(
                      config, swimConfig, keyring, keyringFile, opened, boundSockets, started)
                  .begin(config.seeds()));
    } catch (RuntimeException | Error e) {
      boundSockets.close();
      if (snapshot != null) {
        snapshot.close().join();
      }
      if (loop != null) {
        loop.close().join();
      }
      throw e;
    }
  }

  private static Keyring keyring(SerfConfig config, @Nullable KeyringFile file) {
    try {
      var keyring = new Keyring(file == null ? config.keys() : file.read());
      keyring.allowCleartext(config.acceptClear(), config.sendClear());
      return keyring;
    } catch (SwimException e) {
      throw new SerfException("Failed to create memberlist: " + e.getMessage(), e);
    }
  }

  private static @Nullable SnapshotFile openSnapshot(
      SerfConfig config, String name, EngineEventLoop loop) {
    Path file = config.snapshot();
    if (file == null) {
      return null;
    }
    // Telemetry is called only on the loop.
    SnapshotFile.Timing timing =
        (metric, nanos) ->
            loop.post(() -> config.telemetry().sample(metric, nanos / NANOS_PER_MILLI));
    return SnapshotFile.open(
        file, name, config.rejoinAfterLeave(), timing, config.log(), SnapshotFile.CLOSE_TIMEOUT);
  }

  private static String hostName() {
    return HostName.local()
        .orElseThrow(
            () ->
                new SerfException("name is not set, and this host's name is not known: set name"));
  }

  /** On the loop. */
  private NettyShell(
      SerfConfig config,
      SwimConfig swimConfig,
      Keyring keyring,
      @Nullable KeyringFile keyringFile,
      @Nullable SnapshotFile snapshotFile,
      BoundSockets boundSockets,
      EngineEventLoop loop) {
    this.name = swimConfig.name();
    this.log = config.log();
    this.loop = loop;
    this.label = swimConfig.wireOptions().label();
    this.keyring = keyring;
    this.keyringFile = keyringFile;
    this.snapshotFile = snapshotFile;
    events = new SerfEvents(name, loop::post, log);
    rawEvents = new SerfEvents(name, loop::post, log);
    memberListCache = new MemberListCache(loop, this::listMembers);
    membershipPublisher = new MembershipPublisher(name, memberListCache::members, log);
    errorBoundary = new ErrorBoundary("kserf", log, System::nanoTime, () -> {});
    timers = new LoopTimers(loop.netty(), errorBoundary);
    network =
        new NettyTransport(
            loop.netty(), boundSockets, swimConfig.timing().tcpTimeout(), this, errorBoundary, log);
    port = boundSockets.localAddress().getPort();
    instance =
        new SerfInstance(
            config.settings(),
            swimConfig,
            keyring,
            snapshotFile == null ? Snapshot.none() : snapshotFile.snapshot(),
            network,
            timers,
            this,
            log,
            config.telemetry(),
            config.identities(),
            new SplittableRandom(),
            new SecureRandom());
  }

  private NettyShell begin(List<String> firstSeeds) {
    try {
      network.open();
      addSeeds(firstSeeds, false);
      instance.start();
      return this;
    } catch (RuntimeException | Error e) {
      shutDown(); // Otherwise a shared loop would keep running its timers.
      throw e;
    }
  }

  EngineEventLoop loop() {
    return loop;
  }

  /** Use it only on the loop. */
  SerfInstance instance() {
    return instance;
  }

  /** On the loop. */
  void addSeeds(Collection<String> more, boolean replay) {
    if (seeds.addAll(more)) {
      instance.setSeeds(new DnsSeedResolver(List.copyOf(seeds), port, loop, log), !replay);
    }
  }

  GossipCredentials credentials() {
    return new GossipCredentials(label, loop.call(keyring::copy));
  }

  boolean hasKeyringFile() {
    return keyringFile != null;
  }

  boolean isEncrypted() {
    return loop.call(keyring::isEnabled);
  }

  @Override
  public void onDatagram(Address from, byte[] datagram) {
    errorBoundary.run(() -> "a packet from " + from, () -> instance.onDatagram(from, datagram));
  }

  @Override
  public byte @Nullable [] onStream(Address from, byte[] request) {
    return errorBoundary.<byte[]>call(
        () -> "a stream from " + from, () -> instance.onStream(from, request));
  }

  /** See {@link Serf#members()}. */
  List<SerfMember> members() {
    return memberListCache.members();
  }

  private List<SerfMember> listMembers() {
    return instance.members();
  }

  @Override
  public void onEvent(ClusterEvent event) {
    events.publish(makeThreadSafe(event));
  }

  @Override
  public void onRawEvent(ClusterEvent event) {
    rawEvents.publish(makeThreadSafe(event));
  }

  @Override
  public void onMembersChanged() {
    memberListCache.invalidate();
    membershipPublisher.signalChange();
  }

  /**
   * Makes a query usable on other threads: its responder runs on the loop, and its deadline is in
   * the system's nano time instead of the instance's.
   */
  private ClusterEvent makeThreadSafe(ClusterEvent event) {
    if (!(event instanceof ClusterEvent.Query query)) {
      return event;
    }
    ClusterEvent.Responder responder =
        payload -> loop.run(() -> query.responder().respond(payload));
    return new ClusterEvent.Query(
        query.lamportTime(),
        query.name(),
        query.payload(),
        timers.toSystemNanos(query.deadlineNanos()),
        responder);
  }

  @Override
  public void saveKeys(List<byte[]> keys, CompletionHandler<Void> done) {
    if (keyringFile == null) {
      CompletionHandler.succeed(done);
      return;
    }
    keyringFile
        .save(keys)
        .whenComplete(
            (none, failure) ->
                loop.post(
                    () -> {
                      if (!isStopping()) {
                        errorBoundary.run("a change of keys", () -> onKeysSaved(failure, done));
                      }
                    }));
  }

  private static void onKeysSaved(@Nullable Throwable failure, CompletionHandler<Void> done) {
    if (failure == null) {
      CompletionHandler.succeed(done);
      return;
    }
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    String reason =
        cause instanceof SerfException
            ? String.valueOf(cause.getMessage())
            : "internal error: " + cause;
    done.failed(new SwimException(reason, failure));
  }

  @Override
  public void onNameConflictLost(String reason) {
    log.log(Level.ERR, () -> "kserf: " + name + " stops: " + reason);
    Thread.ofVirtual().start(() -> stop(reason));
  }

  boolean isStopping() {
    return stopping.get();
  }

  CompletableFuture<String> stopped() {
    return stopped.copy();
  }

  /** Blocks until this member has stopped, and returns the reason. */
  String awaitStop() {
    loop.requireOtherThread();
    try {
      return stopped.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SerfException("interrupted while waiting for the member's end", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("broken invariant: the end of a member does not fail", e);
    }
  }

  private CompletableFuture<Void> closeFiles() {
    return CompletableFuture.allOf(
        snapshotFile == null ? CompletableFuture.completedFuture(null) : snapshotFile.close(),
        keyringFile == null
            ? CompletableFuture.completedFuture(null)
            : keyringFile.lastSaveEnded());
  }

  /**
   * Stops this member. Returns when its sockets and threads are closed, or at once if called on the
   * loop. Not interruptible: an interrupted caller must still close what it has opened.
   */
  void stop(String reason) {
    if (stopping.compareAndSet(false, true)) {
      runOnLoop(this::shutDown)
          .thenCompose(none -> CompletableFuture.allOf(loop.close(), closeFiles()))
          .whenComplete(
              (none, e) -> stopped.completeAsync(() -> reason, Thread::startVirtualThread));
    }
    if (!loop.netty().inEventLoop()) {
      stopped.join();
    }
  }

  private CompletableFuture<Void> runOnLoop(Runnable task) {
    try {
      return CompletableFuture.runAsync(task, loop.netty());
    } catch (RejectedExecutionException e) {
      // A shared group was shut down before its members: no other thread uses this one any more.
      return CompletableFuture.runAsync(task, Runnable::run);
    }
  }

  private void shutDown() {
    errorBoundary.run("the shutdown", instance::shutdown);
    network.close();
    events.close();
    rawEvents.close();
    membershipPublisher.close();
    memberListCache.close();
  }
}
