package io.kserf.node.storage;

import io.kserf.serf.snapshot.RecoveredState;
import io.kserf.serf.snapshot.SnapshotParser;
import io.kserf.swim.Log;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads the snapshot of a former run. */
final class SnapshotReader {
  private static final int BUFFER_BYTES = 64 * 1024;

  private SnapshotReader() {}

  /** Blocks. If the file does not exist, as at a first start, the state is empty. */
  static RecoveredState read(Path file, boolean rejoinAfterLeave, Log log) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      // A device might never end, and the first compaction would put a file in its place.
      throw new FileSystemException(file.toString(), null, "not a regular file");
    }
    var snapshotParser = new SnapshotParser(rejoinAfterLeave, log);
    try (InputStream in = Files.newInputStream(file)) {
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int length; (length = in.read(buffer)) >= 0; ) {
        snapshotParser.read(buffer, length);
      }
    } catch (NoSuchFileException e) {
      return RecoveredState.nothing();
    }
    return snapshotParser.finish();
  }
}
