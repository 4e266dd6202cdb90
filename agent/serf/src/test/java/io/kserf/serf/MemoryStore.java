package io.kserf.serf;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.serf.snapshot.RecoveredState;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.serf.snapshot.SnapshotParser;
import io.kserf.serf.snapshot.SnapshotStore;
import java.io.ByteArrayOutputStream;
import java.util.List;

/** A snapshot in memory. A test can simulate a full disk. */
public final class MemoryStore implements SnapshotStore {
  private final ByteArrayOutputStream content = new ByteArrayOutputStream();
  private final ByteArrayOutputStream everything = new ByteArrayOutputStream();
  private boolean full;
  private boolean failed;
  public int compactions;
  public int syncs;

  @Override
  public void append(byte[] lines) {
    everything.writeBytes(lines);
    if (full || failed) {
      failed = true;
    } else {
      content.writeBytes(lines);
    }
  }

  @Override
  public void compact(byte[] all) {
    compactions++;
    failed = full;
    if (!failed) {
      content.reset();
      content.writeBytes(all);
    }
  }

  @Override
  public void sync() {
    syncs++;
  }

  @Override
  public boolean hasFailed() {
    return failed;
  }

  public void full(boolean value) {
    full = value;
  }

  public List<String> lines() {
    return text().lines().toList();
  }

  public String text() {
    return content.toString(UTF_8);
  }

  /** Returns the snapshot that a restarted member starts from. */
  public Snapshot reopen(boolean rejoinAfterLeave) {
    return new Snapshot(this, recover(content, rejoinAfterLeave), rejoinAfterLeave);
  }

  public RecoveredState recover(boolean rejoinAfterLeave) {
    return recover(content, rejoinAfterLeave);
  }

  /**
   * Returns the state after all appended lines, as if there had been no compaction and no full
   * disk.
   */
  public RecoveredState recoverEverything(boolean rejoinAfterLeave) {
    return recover(everything, rejoinAfterLeave);
  }

  private static RecoveredState recover(ByteArrayOutputStream from, boolean rejoinAfterLeave) {
    var snapshotParser = new SnapshotParser(rejoinAfterLeave, (level, message) -> {});
    byte[] bytes = from.toByteArray();
    snapshotParser.read(bytes, bytes.length);
    return snapshotParser.finish();
  }
}
