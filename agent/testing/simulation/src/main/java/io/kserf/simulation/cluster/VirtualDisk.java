package io.kserf.simulation.cluster;

import io.kserf.serf.snapshot.Snapshot;
import io.kserf.serf.snapshot.SnapshotParser;
import io.kserf.serf.snapshot.SnapshotStore;
import java.io.ByteArrayOutputStream;

/** A host's disk, which holds one snapshot and outlives the processes that write to it. */
final class VirtualDisk implements SnapshotStore {
  private final ByteArrayOutputStream content = new ByteArrayOutputStream();

  /** Reads the snapshot that a starting process restores and then appends to. */
  Snapshot open() {
    var snapshotParser = new SnapshotParser(false, (level, message) -> {});
    byte[] bytes = content.toByteArray();
    snapshotParser.read(bytes, bytes.length);
    return new Snapshot(this, snapshotParser.finish(), false);
  }

  /** Replaces the disk by an empty one. */
  void wipe() {
    content.reset();
  }

  @Override
  public void append(byte[] lines) {
    content.writeBytes(lines);
  }

  @Override
  public void compact(byte[] all) {
    content.reset();
    content.writeBytes(all);
  }

  @Override
  public void sync() {}

  @Override
  public boolean hasFailed() {
    return false;
  }
}
