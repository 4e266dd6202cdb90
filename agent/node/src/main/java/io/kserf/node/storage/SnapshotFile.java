package io.kserf.node.storage;

import io.kserf.serf.snapshot.RecoveredState;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.serf.snapshot.SnapshotParser;
import io.kserf.serf.snapshot.SnapshotStore;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A member's snapshot file. A separate thread writes it in the order of the calls, so a slow disk
 * never delays the member. An I/O error is logged once and never stops the member. Lines that
 * cannot be written are dropped until a compaction, which rewrites the whole state, succeeds.
 *
 * <p>This class is thread-safe.
 */
public final class SnapshotFile implements SnapshotStore {
  /** If more bytes than this are waiting to be written, the disk is assumed to hang. */
  static final int MAX_WAITING_BYTES = 1024 * 1024;

  /** How long a stopping member waits for the disk. */
  public static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final Path file;
  private final Snapshot snapshot;
  private final ObjLongConsumer<String> timing;
  private final Log log;
  private final SnapshotWriter writer;
  private final ExecutorService disk =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("kserf-snapshot").factory());

  // Guarded by this.
  private @Nullable ByteArrayOutputStream openBatch;
  private boolean compactionQueued;
  private boolean linesDropped; // since the last request for a compaction
  private boolean closed;
  private @Nullable CompletableFuture<Void> closing;

  private volatile boolean failed;

  // Used only by the writing thread.
  private boolean fileIncomplete;

  private interface DiskOperation {
    void run() throws IOException;
  }

  /**
   * Reads the existing file, which blocks, and opens it for appending. I/O errors are logged
   * instead of thrown.
   *
   * @param timing receives the metric name and the duration, in nanoseconds, of each write
   */
  public SnapshotFile(
      Path path, boolean rejoinAfterLeave, ObjLongConsumer<String> timing, Log log) {
    this.timing = timing;
    this.log = log;
    Path target = path.toAbsolutePath();
    RecoveredState recovered = RecoveredState.nothing();
    try {
      recovered = read(target, rejoinAfterLeave, log);
      // A symbolic link must remain a link when the file is replaced.
      target = AtomicFile.followLinks(target);
    } catch (IOException e) {
      // Never write to a file that cannot be read, because its owner may still need it.
      closed = true;
      String message =
          "kserf: snapshot %s cannot be read: %s. The member runs without a snapshot and leaves the"
              + " file unchanged (give this user read and write access to it, and restart)";
      log.log(Level.ERR, () -> message.formatted(path.toAbsolutePath(), FileErrorText.text(e)));
    }
    file = target;
    writer = new SnapshotWriter(file);
    snapshot = new Snapshot(this, recovered, rejoinAfterLeave);
    long size = recovered.size();
    fileIncomplete = !closed && !attempt(() -> writer.open(size));
  }

  /** Returns the recorded state, which is empty if the file does not exist. */
  static RecoveredState read(Path file, boolean rejoinAfterLeave, Log log) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      // Reading a device might never finish, and the first compaction would replace the device.
      throw new FileSystemException(file.toString(), null, "not a regular file");
    }
    var parser = new SnapshotParser(rejoinAfterLeave, log);
    try (InputStream in = Files.newInputStream(file)) {
      byte[] buffer = new byte[64 * 1024];
      for (int length; (length = in.read(buffer)) >= 0; ) {
        parser.read(buffer, length);
      }
    } catch (NoSuchFileException e) {
      return RecoveredState.nothing();
    }
    return parser.finish();
  }

  /** Returns the snapshot that the member starts from and records its changes in. */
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
      reportFailure("the disk hangs, and %d bytes are waiting".formatted(openBatch.size()));
      return;
    }
    openBatch.writeBytes(lines);
  }

  private void write(ByteArrayOutputStream batch) {
    synchronized (this) {
      if (openBatch == batch) {
        openBatch = null;
      }
    }
    if (!fileIncomplete) {
      fileIncomplete = !timed("serf.snapshot.appendLine", () -> writer.append(batch.toByteArray()));
    }
  }

  @Override
  public synchronized void compact(byte[] all) {
    if (closed || compactionQueued) {
      return;
    }
    // Later lines must be written after the compaction.
    openBatch = null;
    linesDropped = false;
    compactionQueued = true;
    disk.execute(() -> writeCompacted(all));
  }

  private void writeCompacted(byte[] all) {
    synchronized (this) {
      compactionQueued = false;
    }
    if (timed("serf.snapshot.compact", () -> writer.replace(all))) {
      fileIncomplete = false;
      reportRecovery();
    }
  }

  @Override
  public synchronized void sync() {
    if (!closed) {
      openBatch = null;
      disk.execute(() -> attempt(writer::sync));
    }
  }

  @Override
  public boolean hasFailed() {
    return failed;
  }

  private boolean timed(String metric, DiskOperation operation) {
    long start = System.nanoTime();
    boolean succeeded = attempt(operation);
    if (succeeded) {
      timing.accept(metric, System.nanoTime() - start);
    }
    return succeeded;
  }

  /** Runs the operation, and returns whether it succeeded. */
  private boolean attempt(DiskOperation operation) {
    try {
      operation.run();
      return true;
    } catch (IOException e) {
      reportFailure(FileErrorText.text(e));
      return false;
    }
  }

  private synchronized void reportFailure(String reason) {
    if (!failed) {
      failed = true;
      String message =
          "kserf: snapshot %s cannot be written: %s. The member keeps running and retries every"
              + " 30 s. Until a retry succeeds, a restart uses the last state that was written";
      log.log(Level.ERR, () -> message.formatted(file, reason));
    }
  }

  private synchronized void reportRecovery() {
    if (failed && !linesDropped) {
      failed = false;
      log.log(Level.INFO, () -> "kserf: snapshot %s is complete again".formatted(file));
    }
  }

  /**
   * Stops accepting lines. The future completes when all lines are written, or after the timeout,
   * because a hanging disk must not prevent the member from stopping. This method is idempotent.
   */
  public synchronized CompletableFuture<Void> close(Duration timeout) {
    if (closing == null) {
      closed = true;
      closing =
          CompletableFuture.runAsync(() -> attempt(writer::close), disk)
              .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
              .exceptionally(_ -> logUnwritten(timeout));
      disk.shutdown();
    }
    return closing;
  }

  private @Nullable Void logUnwritten(Duration timeout) {
    String message = "kserf: the end of snapshot %s was not written within %d s, as the disk hangs";
    log.log(Level.WARN, () -> message.formatted(file, timeout.toSeconds()));
    return null;
  }
}
