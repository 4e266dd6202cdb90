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
 * Writes files that must survive a crash, a power failure and a full disk, such as those of keys
 * and tags. Every method blocks; one thread at a time for each file.
 */
public final class AtomicFile {
  private static final Set<PosixFilePermission> MODE_0600 =
      PosixFilePermissions.fromString("rw-------");

  /** The same limit as in Linux. */
  private static final int MAX_LINKS = 40;

  private AtomicFile() {}

  /**
   * Replaces the file in one step, so that a crash leaves the old one or the new one; it is then
   * readable by its owner only. A file that cannot be replaced, because it is mounted by itself or
   * its folder is read-only, is written in place, as Serf does it. A symbolic link stays a link.
   *
   * @throws IOException if neither is possible; the file is then as it was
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
   * Puts a new file in place of {@code target}, which stays as it was if that fails.
   *
   * @param temporary in the same folder; removed if a crash has left it behind
   * @return the new file, open for appending
   */
  static FileChannel replace(
      Path target, Path temporary, byte[] bytes, Set<PosixFilePermission> mode) throws IOException {
    // Deleted rather than overwritten: it might be a link.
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
    forceFolder(target);
    return channel;
  }

  /** The attributes to create a file with; none if the file system has no POSIX permissions. */
  static FileAttribute<?>[] attributes(Path file, Set<PosixFilePermission> mode) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(mode)}
        : new FileAttribute<?>[0];
  }

  /** Without this a power failure may undo the move. */
  private static void forceFolder(Path file) {
    try (var folder = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
      folder.force(true);
    } catch (IOException e) {
      // Windows and some network file systems cannot do it. The new file is in place nevertheless.
    }
  }

  private static void overwrite(Path target, byte[] bytes) throws IOException {
    try (var channel =
        FileChannel.open(target, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      byte[] oldBytes = Files.readAllBytes(target);
      try {
        overwrite(channel, bytes);
      } catch (IOException e) {
        // The disk is full. The old content still fits into the space that the file has.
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
