package io.kserf.node.storage;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes a snapshot file. All methods block, and this class is not thread-safe. */
final class SnapshotWriter implements AutoCloseable {
  private static final Set<PosixFilePermission> MODE_0644 =
      PosixFilePermissions.fromString("rw-r--r--");

  private final Path file;
  private final Path temporary;
  private @Nullable FileChannel channel;

  SnapshotWriter(Path file) {
    this.file = file;
    this.temporary = file.resolveSibling(file.getFileName() + ".compact");
  }

  /**
   * Creates the file, or truncates it to {@code size} bytes so that an incomplete last line does
   * not become the start of the next line.
   */
  void open(long size) throws IOException {
    FileChannel opened =
        FileChannel.open(file, Set.of(CREATE, APPEND), AtomicFile.attributes(file, MODE_0644));
    channel = opened;
    if (opened.size() > size) {
      opened.truncate(size);
    }
  }

  /** Returns the permissions of the existing file, which a replacement must keep. */
  private Set<PosixFilePermission> mode() throws IOException {
    return Files.exists(file)
            && file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? Files.getPosixFilePermissions(file)
        : MODE_0644;
  }

  /** Appends all of the lines or, if that fails, none of them. */
  void append(byte[] lines) throws IOException {
    FileChannel open = requireNonNull(channel);
    long oldSize = open.size();
    try {
      AtomicFile.write(open, lines);
    } catch (IOException e) {
      try {
        open.truncate(oldSize);
      } catch (IOException second) {
        e.addSuppressed(second);
      }
      throw e;
    }
  }

  /** Replaces the file atomically. If this fails, the old file is unchanged. */
  void replace(byte[] all) throws IOException {
    FileChannel replacement = AtomicFile.replace(file, temporary, all, mode());
    FileChannel old = channel;
    channel = replacement;
    if (old != null) {
      old.close();
    }
  }

  /** Blocks until all written lines would survive a power failure. */
  void sync() throws IOException {
    if (channel != null) {
      channel.force(true);
    }
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }
}
