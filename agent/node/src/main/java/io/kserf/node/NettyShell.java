package io.kserf.node;

import io.kserf.node.address.AdvertisedAddress;
import io.kserf.node.address.DnsSeedResolver;
import io.kserf.node.address.HostName;
import io.kserf.node.loop.EngineEventLoop;
import io.kserf.node.loop.LoopTimers;
import io.kserf.node.publishing.ChangeNotifier;
import io.kserf.node.publishing.EventDispatcher;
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
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ErrorBoundary;
import java.lang.ref.SoftReference;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link SerfInstance} on Netty. The shell provides the instance with sockets, timers,
 * files and a thread, catches its exceptions, and publishes its events. The instance may only be
 * used on the event loop.
 */
final class NettyShell implements InboundHandler, SerfListener {
  private static final double NANOS_PER_MILLI = 1_000_000;

  final SerfConfig config;
  final EngineEventLoop loop;
  final SerfInstance instance;
  final Keyring keyring;
  final EventDispatcher events;
  final EventDispatcher rawEvents;
  final ChangeNotifier memberChanges;

  /** The bound port, which is also the default port for other members. */
  final int port;

  private final String name;
  private final ErrorBoundary errorBoundary;
  private final LoopTimers timers;
  private final NettyTransport network;
  private final @Nullable KeyringFile keyringFile;
  private final @Nullable SnapshotFile snapshotFile;
  private final Set<String> seeds = new LinkedHashSet<>();
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile @Nullable SerfException failure;

  /**
   * The member list is read far more often than it changes, so callers rarely need to wait for the
   * loop. The reference is soft because a process may run a thousand members that each know
   * thousands of others. The loop clears it as part of each change, so a caller that has waited for
   * a change always sees it.
   */
  private volatile @Nullable SoftReference<List<SerfMember>> cachedMembers;

  /** Binds the sockets and starts a member. Blocks until the member is running. */
  static NettyShell start(SerfConfig config) {
    SettingsValidator.validate(config);
    KeyringFile keyringFile =
        config.keyringFile == null ? null : new KeyringFile(config.keyringFile);
    Keyring keyring = keyring(config, keyringFile);
    String name = config.name.isEmpty() ? hostName() : config.name;
    BoundSockets sockets = BoundSockets.bind(config.bind);
    var cleanUp = new ArrayDeque<Runnable>(List.of(sockets::close));
    try {
      Address advertised = AdvertisedAddress.choose(config.advertise, sockets.localAddress());
      SwimConfig swim = config.swimConfig(name, advertised);
      EngineEventLoop loop = EngineEventLoop.of(name, config.eventLoopGroup);
      cleanUp.add(() -> loop.close().join());
      // Open the snapshot only after binding, because a running agent may still be using it.
      SnapshotFile snapshot = openSnapshot(config, loop);
      if (snapshot != null) {
        cleanUp.add(() -> snapshot.close(SnapshotFile.CLOSE_TIMEOUT).join());
      }
      return loop.call(
          () ->
              new NettyShell(config, swim, keyring, keyringFile, snapshot, sockets, loop).begin());
    } catch (RuntimeException | Error e) {
      cleanUp.forEach(Runnable::run);
      throw e;
    }
  }

  private static Keyring keyring(SerfConfig config, @Nullable KeyringFile file) {
    try {
      var keyring = new Keyring(file == null ? config.keys : file.read());
      keyring.allowCleartext(config.acceptClear, config.sendClear);
      return keyring;
    } catch (SwimException e) {
      throw new SerfException("Failed to create memberlist: " + e.getMessage(), e);
    }
  }

  private static @Nullable SnapshotFile openSnapshot(SerfConfig config, EngineEventLoop loop) {
    // Telemetry may only be called on the loop.
    ObjLongConsumer<String> timing =
        (metric, nanos) ->
            loop.post(() -> config.telemetry.sample(metric, nanos / NANOS_PER_MILLI));
    return config.snapshot == null
        ? null
        : new SnapshotFile(config.snapshot, config.rejoinAfterLeave, timing, config.log);
  }

  private static String hostName() {
    return HostName.local()
        .orElseThrow(() -> new SerfException("the host name is unknown: set the member's name"));
  }

  /** Runs on the loop. */
  private NettyShell(
      SerfConfig config,
      SwimConfig swim,
      Keyring keyring,
      @Nullable KeyringFile keyringFile,
      @Nullable SnapshotFile snapshotFile,
      BoundSockets sockets,
      EngineEventLoop loop) {
    this.config = config;
    this.loop = loop;
    this.keyring = keyring;
    this.keyringFile = keyringFile;
    this.snapshotFile = snapshotFile;
    name = swim.name();
    port = sockets.localAddress().getPort();
    events = new EventDispatcher(name, loop::post, config.log);
    rawEvents = new EventDispatcher(name, loop::post, config.log);
    memberChanges = new ChangeNotifier(name, config.log);
    errorBoundary = new ErrorBoundary("kserf", config.log, System::nanoTime, () -> {});
    timers = new LoopTimers(loop.netty(), errorBoundary);
    Duration timeout = swim.timing().tcpTimeout();
    network = new NettyTransport(loop.netty(), sockets, timeout, this, errorBoundary, config.log);
    instance =
        new SerfInstance(
            config.settings,
            swim,
            keyring,
            snapshotFile == null ? Snapshot.none() : snapshotFile.snapshot(),
            network,
            timers,
            this,
            config.log,
            config.telemetry,
            config.identities,
            new SplittableRandom(),
            new SecureRandom());
  }

  private NettyShell begin() {
    try {
      network.open();
      addSeeds(config.seeds, false);
      instance.start();
      return this;
    } catch (RuntimeException | Error e) {
      shutDown(); // A shared loop would otherwise keep running the member's timers.
      throw e;
    }
  }

  /** Must be called on the loop. */
  void addSeeds(Collection<String> more, boolean replay) {
    if (seeds.addAll(more)) {
      instance.setSeeds(new DnsSeedResolver(List.copyOf(seeds), port, loop, config.log), !replay);
    }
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

  List<SerfMember> members() {
    SoftReference<List<SerfMember>> cached = cachedMembers;
    List<SerfMember> members = cached == null ? null : cached.get();
    return members == null ? loop.call(this::refreshMembers) : members;
  }

  private List<SerfMember> refreshMembers() {
    List<SerfMember> members = instance.members();
    // Once the member stops, all calls must go to the loop, which rejects them.
    cachedMembers = isStopping() ? null : new SoftReference<>(members);
    return members;
  }

  @Override
  public void onMembersChanged() {
    cachedMembers = null;
    memberChanges.signalChange();
  }

  @Override
  public void onEvent(ClusterEvent event) {
    events.publish(makeThreadSafe(event));
  }

  @Override
  public void onRawEvent(ClusterEvent event) {
    rawEvents.publish(makeThreadSafe(event));
  }

  /**
   * Makes a query usable on other threads: its responder switches to the loop, and its deadline is
   * converted from the instance's clock to {@link System#nanoTime()}.
   */
  private ClusterEvent makeThreadSafe(ClusterEvent event) {
    if (!(event instanceof ClusterEvent.Query query)) {
      return event;
    }
    return new ClusterEvent.Query(
        query.lamportTime(),
        query.name(),
        query.payload(),
        timers.toSystemNanos(query.deadlineNanos()),
        payload -> loop.run(() -> query.responder().respond(payload)));
  }

  @Override
  public void saveKeys(List<byte[]> keys, CompletionHandler<Void> done) {
    if (keyringFile == null) {
      CompletionHandler.succeed(done);
    } else {
      keyringFile.save(keys).whenComplete((_, e) -> loop.post(() -> onKeysSaved(e, done)));
    }
  }

  private void onKeysSaved(@Nullable Throwable error, CompletionHandler<Void> done) {
    if (isStopping()) {
      return;
    }
    if (error == null) {
      errorBoundary.run("a key change", () -> CompletionHandler.succeed(done));
    } else {
      String reason =
          error.getCause() instanceof SerfException e
              ? String.valueOf(e.getMessage())
              : "internal error: " + error.getCause();
      errorBoundary.run("a key change", () -> done.failed(new SwimException(reason, error)));
    }
  }

  @Override
  public void onNameConflictLost(String reason) {
    config.log.log(Level.ERR, () -> "kserf: " + name + " stops: " + reason);
    failure = new SerfException(reason);
    Thread.startVirtualThread(this::stop);
  }

  boolean isStopping() {
    return stopping.get();
  }

  /** See {@link Serf#stopped()}. */
  CompletableFuture<Void> stopped() {
    return closed.thenCompose(
        _ -> failure == null ? closed : CompletableFuture.failedFuture(failure));
  }

  /**
   * Stops this member. Returns when its sockets and threads are closed, or immediately if it is
   * called on the loop. Ignores interrupts, so that an interrupted caller can still clean up.
   */
  void stop() {
    if (stopping.compareAndSet(false, true)) {
      CompletableFuture.runAsync(this::shutDown, this::runOnLoop)
          .thenCompose(_ -> closeLoopAndFiles())
          .whenComplete((_, _) -> Thread.startVirtualThread(() -> closed.complete(null)));
    }
    if (!loop.netty().inEventLoop()) {
      closed.join();
    }
  }

  private void runOnLoop(Runnable task) {
    try {
      loop.netty().execute(task);
    } catch (RejectedExecutionException e) {
      // The shared group was shut down before its members, so no other thread uses the instance.
      task.run();
    }
  }

  private void shutDown() {
    errorBoundary.run("the shutdown", instance::shutdown);
    network.close();
    events.close();
    rawEvents.close();
    memberChanges.close();
    cachedMembers = null;
  }

  private CompletableFuture<Void> closeLoopAndFiles() {
    var none = CompletableFuture.completedFuture(null);
    return CompletableFuture.allOf(
        loop.close(),
        snapshotFile == null ? none : snapshotFile.close(SnapshotFile.CLOSE_TIMEOUT),
        keyringFile == null ? none : keyringFile.lastSaveEnded());
  }
}
