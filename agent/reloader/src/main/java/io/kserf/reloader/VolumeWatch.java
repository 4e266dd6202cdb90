package io.kserf.reloader;

import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Snapshot;
import io.kserf.rpc.protocol.ReloadRpc.Target;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Waits for changes of volumes with inotify. Events only prompt a new read of the links, so a lost
 * event loses no change. Thread-safe.
 */
final class VolumeWatch implements AutoCloseable {
  /**
   * After a swap, the kubelet still links the names of new files, and writes the pod's other
   * volumes.
   */
  private static final Duration SETTLE_TIME = Duration.ofMillis(50);

  /** The links are also read at this interval, because a node can run out of inotify watches. */
  private static final Duration RESCAN_INTERVAL = Duration.ofSeconds(5);

  private final PodVolumes volumes;
  private final WatchService inotify = FileSystems.getDefault().newWatchService();

  /** Wakes the latest request. */
  private final AtomicReference<Semaphore> latest = new AtomicReference<>(new Semaphore(0));

  VolumeWatch(PodVolumes volumes) throws IOException {
    this.volumes = volumes;
    Thread.ofVirtual().name("volume-events").start(this::forwardEvents);
  }

  private void forwardEvents() {
    try {
      while (true) {
        var key = inotify.take();
        var events = key.pollEvents();
        key.reset();
        if (events.stream().anyMatch(event -> Path.of(PodVolumes.LINK).equals(event.context()))) {
          Objects.requireNonNull(latest.get()).release();
        }
      }
    } catch (ClosedWatchServiceException | InterruptedException e) {
      // The reloader is exiting.
    }
  }

  /**
   * Returns once the report has another version, another request has arrived, or {@link
   * ReloadRpc#LONGEST_WAIT} has passed.
   */
  ReloadRpc.Report awaitChange(List<Target> targets, String knownVersion)
      throws InterruptedException {
    var wakeUps = new Semaphore(0);
    latest.getAndSet(wakeUps).release();
    long deadline = System.nanoTime() + ReloadRpc.LONGEST_WAIT.minus(RESCAN_INTERVAL).toNanos();
    while (true) {
      targets.forEach(this::register);
      var report = read(targets);
      if (report.snapshots().stream().anyMatch(VolumeWatch::isBeingWritten)) {
        Thread.sleep(SETTLE_TIME);
        report = read(targets);
      }
      if (!report.version().equals(knownVersion)
          || !wakeUps.equals(latest.get())
          || System.nanoTime() - deadline >= 0) {
        return report;
      }
      var _ = wakeUps.tryAcquire(RESCAN_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      wakeUps.drainPermits();
    }
  }

  /** The kernel removes a watch together with its directory. */
  private void register(Target target) {
    for (var volume : target.volumes()) {
      try {
        volumes.directoryOf(target, volume).register(inotify, StandardWatchEventKinds.ENTRY_CREATE);
      } catch (IOException e) {
        // The snapshot reports a missing directory, and the rescans find the changes of any other.
      }
    }
  }

  private ReloadRpc.Report read(List<Target> targets) {
    var snapshots = targets.stream().map(volumes::read).toList();
    return new ReloadRpc.Report(
        PodVolumes.digest(snapshots.stream().map(Snapshot::version).toList()), snapshots);
  }

  private static boolean isBeingWritten(Snapshot snapshot) {
    return snapshot.plain().age().compareTo(SETTLE_TIME) < 0;
  }

  @Override
  public void close() throws IOException {
    inotify.close();
  }
}
