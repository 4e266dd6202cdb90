package io.kserf.node.storage;

import io.kserf.serf.snapshot.RecoveredState;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.serf.snapshot.SnapshotStore;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A member's snapshot file. It is written on its own thread, in the order of the calls, so that a
 * slow disk never delays the member. Errors are logged once, and never stop the member: lines that
 * cannot be written are dropped until a replacement, which contains them all, succeeds.
 *
 * <p>Any thread may call.
 */
public final class SnapshotFile implements SnapshotStore {
  /** If more bytes are waiting, the disk is considered to hang. */
  static final int MAX_WAITING_BYTES = 1024 * 1024;

  /** How long a member that stops waits for the disk. */
  public static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final Path file;
  private final Snapshot snapshot;
  private final Timing timing;
  private final Log log;
  private final Duration closeTimeout;
  private final SnapshotWriter writer;
  private final ExecutorService disk;

  // Guarded by this.
  private @Nullable ByteArrayOutputStream openBatch;
  private boolean compactionQueued;
  // Lines were dropped since the last replacement was requested.
  private boolean linesDropped;
  private boolean closed;
  private @Nullable CompletableFuture<Void> closing;

  private volatile boolean failed;

  // Used by the disk's thread only: whether lines are missing from the file.
  private boolean fileIncomplete;

  /** Receives the durations of disk operations. */
  public interface Timing {
    void took(String metric, long nanos);
  }

  private SnapshotFile(
      Path file,
      String memberName,
      RecoveredState recoveredState,
      boolean rejoin,
      Timing timing,
      Log log,
      Duration closeTimeout) {
    this.file = file;
    this.snapshot = new Snapshot(this, recoveredState, rejoin);
    this.timing = timing;
    this.log = log;
    this.closeTimeout = closeTimeout;
    this.writer = new SnapshotWriter(file);
    this.disk =
        Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("kserf-snapshot-" + memberName).factory());
  }

  /**
   * Reads the existing file and continues it. Blocks. Errors of the file are logged and not thrown.
   *
   * @param closeTimeout how long {@link #close} waits for the disk
   */
  public static SnapshotFile open(
      Path path,
      String memberName,
      boolean rejoinAfterLeave,
      Timing timing,
      Log log,
      Duration closeTimeout) {
    Path file = path.toAbsolutePath();
    RecoveredState recoveredState = RecoveredState.nothing();
    @Nullable IOException unreadable = null;
    try {
      recoveredState = SnapshotReader.read(file, rejoinAfterLeave, log);
      // A symbolic link must stay a link when the file is replaced.
      file = AtomicFile.followLinks(file);
    } catch (IOException e) {
      unreadable = e;
    }
    var opened =
        new SnapshotFile(
            file, memberName, recoveredState, rejoinAfterLeave, timing, log, closeTimeout);
    if (unreadable == null) {
      opened.openFile();
    } else {
      opened.disable(unreadable);
    }
    return opened;
  }

  private void openFile() {
    try {
      writer.open(snapshot.recoveredState().size());
    } catch (IOException e) {
      fileIncomplete = true;
      reportFailure(FileErrorText.text(e));
    }
  }

  /** Never writes to a file that cannot be read: its owner may still need it. */
  private void disable(IOException unreadable) {
    closed = true;
    log.log(
        Level.ERR,
        () ->
            ("kserf: snapshot %s cannot be read: %s. The member starts as if it had none and does not"
                    + " touch it (make it a file that this user may read and write, and restart)")
                .formatted(file, FileErrorText.text(unreadable)));
  }

  /** The state that the member starts from, and to which it records changes. */
  public Snapshot snapshot() {
    return snapshot;
  }

  @Override
  public synchronized void append(byte[] lines) {
    if (closed || linesDropped) {
      return;
    }
    if (openBatch == null) {
      var batch = new ByteArrayOutputStream();
      openBatch = batch;
      disk.execute(() -> write(batch));
    }
    if (openBatch.size() + lines.length > MAX_WAITING_BYTES) {
      linesDropped = true;
      reportFailure("the disk stands still, and %d bytes wait for it".formatted(openBatch.size()));
      return;
    }
    openBatch.writeBytes(lines);
  }

  private void write(ByteArrayOutputStream batch) {
    byte[] lines;
    synchronized (this) {
      if (openBatch == batch) {
        openBatch = null;
      }
      lines = batch.toByteArray();
    }
    if (fileIncomplete) {
      return;
    }
    long start = System.nanoTime();
    try {
      writer.append(lines);
      timing.took("serf.snapshot.appendLine", System.nanoTime() - start);
    } catch (IOException e) {
      fileIncomplete = true;
      reportFailure(FileErrorText.text(e));
    }
  }

  @Override
  public synchronized void compact(byte[] all) {
    if (closed || compactionQueued) {
      return;
    }
    // Later lines must be written after the replacement.
    openBatch = null;
    linesDropped = false;
    compactionQueued = true;
    disk.execute(() -> writeCompacted(all));
  }

  private void writeCompacted(byte[] all) {
    synchronized (this) {
      compactionQueued = false;
    }
    long start = System.nanoTime();
    try {
      writer.replace(all);
      timing.took("serf.snapshot.compact", System.nanoTime() - start);
      fileIncomplete = false;
      reportRecovery();
    } catch (IOException e) {
      reportFailure(FileErrorText.text(e));
    }
  }

  @Override
  public synchronized void sync() {
    if (!closed) {
      openBatch = null;
      disk.execute(this::syncFile);
    }
  }

  private void syncFile() {
    try {
      writer.sync();
    } catch (IOException e) {
      reportFailure(FileErrorText.text(e));
    }
  }

  @Override
  public boolean hasFailed() {
    return failed;
  }

  private synchronized void reportFailure(String reason) {
    if (failed) {
      return;
    }
    failed = true;
    log.log(
        Level.ERR,
        () ->
            ("kserf: snapshot %s cannot be written: %s. The member goes on and tries again every 30 s;"
                    + " until then a restart goes back to what was written before")
                .formatted(file, reason));
  }

  private synchronized void reportRecovery() {
    if (failed && !linesDropped) {
      failed = false;
      log.log(Level.INFO, () -> "kserf: snapshot %s is complete again".formatted(file));
    }
  }

  /**
   * Accepts no more lines. Completes when all of them are written, or after {@code closeTimeout}: a
   * disk that hangs must not prevent a member from stopping. Idempotent.
   */
  public synchronized CompletableFuture<Void> close() {
    if (closing == null) {
      closed = true;
      closing =
          CompletableFuture.runAsync(this::closeFile, disk)
              .orTimeout(closeTimeout.toMillis(), TimeUnit.MILLISECONDS)
              .exceptionally(this::logUnwritten);
      disk.shutdown();
    }
    return closing;
  }

  private @Nullable Void logUnwritten(Throwable failure) {
    if (failure instanceof TimeoutException) {
      log.log(
          Level.WARN,
          () ->
              "kserf: the end of snapshot %s was not written within %d s, as the disk stands still"
                  .formatted(file, closeTimeout.toSeconds()));
    }
    return null;
  }

  private void closeFile() {
    try {
      writer.close();
    } catch (IOException e) {
      reportFailure(FileErrorText.text(e));
    }
  }
}
