package io.kserf.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Writes files that must survive a crash, a power failure or a full disk, such as the keyring and
 * tags files. All methods block, and only one thread may write a given file at a time.
 */
public final class AtomicFile {
  private static final Set<PosixFilePermission> MODE_0600 =
      PosixFilePermissions.fromString("rw-------");

  /** The same limit as in Linux. */
  private static final int MAX_LINKS = 40;

  private AtomicFile() {}

  /**
   * Replaces the file atomically with one that only its owner can read, so that a crash leaves
   * either the old or the new content. If the file cannot be replaced, because it is a mount point
   * or its directory is read-only, it is overwritten in place, as in Serf. Symbolic links are
   * preserved.
   *
   * @throws IOException if both attempts fail, in which case the file is unchanged
   */
  public static void write(Path file, String text) throws IOException {
    Path target = followLinks(file);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    try {
      replace(target, target.resolveSibling("." + target.getFileName() + ".new"), bytes, MODE_0600)
          .close();
    } catch (FileSystemException e) {
      if (!Files.exists(target)) {
        throw e;
      }
      overwrite(target, bytes);
    }
  }

  /**
   * Resolves symbolic links. Unlike {@link Path#toRealPath}, it also works if the file does not
   * exist yet.
   */
  static Path followLinks(Path file) throws IOException {
    Path target = file.toAbsolutePath();
    for (int links = 0; !Files.exists(target) && Files.isSymbolicLink(target); links++) {
      if (links == MAX_LINKS) {
        throw new FileSystemLoopException(file.toString());
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    return Files.exists(target) ? target.toRealPath() : target;
  }

  /**
   * Replaces {@code target} with a new file. If this fails, the target is unchanged.
   *
   * @param temporary a path in the same directory. A file that a crash has left there is deleted
   * @return the new file, open for appending
   */
  static FileChannel replace(
      Path target, Path temporary, byte[] bytes, Set<PosixFilePermission> mode) throws IOException {
    // Delete the file instead of overwriting it, because it might be a link.
    Files.deleteIfExists(temporary);
    FileChannel channel =
        FileChannel.open(
            temporary,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND),
            attributes(temporary, mode));
    try {
      write(channel, bytes);
      channel.force(true);
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      channel.close();
      Files.deleteIfExists(temporary);
      throw e;
    }
    forceDirectory(target);
    return channel;
  }

  /** Returns the attributes for a new file, which are empty without POSIX permissions. */
  static FileAttribute<?>[] attributes(Path file, Set<PosixFilePermission> mode) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(mode)}
        : new FileAttribute<?>[0];
  }

  /** Syncs the directory, because a power failure could otherwise undo the move. */
  private static void forceDirectory(Path file) {
    try (var directory = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
      directory.force(true);
    } catch (IOException e) {
      // Windows and some network file systems cannot sync a directory. The file is still in place.
    }
  }

  private static void overwrite(Path target, byte[] bytes) throws IOException {
    try (var channel =
        FileChannel.open(target, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      byte[] oldBytes = Files.readAllBytes(target);
      try {
        overwrite(channel, bytes);
      } catch (IOException e) {
        // The disk is probably full, but the old content fits into the file's existing space.
        restore(channel, oldBytes, e);
        throw e;
      }
    }
  }

  private static void restore(FileChannel channel, byte[] oldBytes, IOException failure) {
    try {
      overwrite(channel, oldBytes);
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private static void overwrite(FileChannel channel, byte[] bytes) throws IOException {
    channel.position(0);
    write(channel, bytes);
    channel.truncate(bytes.length);
    channel.force(true);
  }

  static void write(FileChannel channel, byte[] bytes) throws IOException {
    for (var rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
      channel.write(rest);
    }
  }
}
