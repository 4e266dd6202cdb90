package io.kserf.daemon.rpc;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/**
 * The file of a listening Unix socket. No other user can connect to it at any time. It replaces the
 * socket of a dead agent, and is deleted when the agent stops.
 */
final class SocketFile {
  /**
   * The longest path that the JDK accepts. Linux allows 108 bytes, including the terminating zero.
   */
  private static final int MAX_PATH_BYTES = 106;

  /**
   * The socket is created in this temporary directory, which only its owner can access, and then
   * moved into place.
   */
  private static final String TEMPORARY_DIRECTORY = ".k%03d";

  // S_IFMT and S_IFSOCK from stat(2). The JDK does not distinguish sockets from devices and named
  // pipes.
  private static final int FILE_TYPE_MASK = 0xF000;
  private static final int SOCKET_TYPE = 0xC000;

  private static final int MAX_TEMPORARY_DIRECTORIES = 1000;
  private static final String TEMPORARY_NAME = "s";
  private static final int MAX_DIRECTORY_BYTES = MAX_PATH_BYTES - "/.k000/s".length();

  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rw-------");
  private static final Set<PosixFilePermission> OWNER_ONLY_DIRECTORY =
      PosixFilePermissions.fromString("rwx------");

  private final Path path;
  private final Path directory;
  private Optional<Object> fileKey = Optional.empty();

  SocketFile(Path path) {
    this.path = path.toAbsolutePath();
    this.directory = Optional.ofNullable(this.path.getParent()).orElse(this.path);
  }

  /**
   * Creates the socket and listens on it.
   *
   * @throws IOException with a message for the user if the socket cannot be created or the path is
   *     in use
   */
  ServerSocketChannel create() throws IOException {
    if (bytesOf(path) > MAX_PATH_BYTES || bytesOf(directory) > MAX_DIRECTORY_BYTES) {
      throw new IOException(
          "the path is too long: it may have %d bytes, and its directory %d"
              .formatted(MAX_PATH_BYTES, MAX_DIRECTORY_BYTES));
    }
    try {
      refuseToReplaceOthers();
      return bind();
    } catch (NoSuchFileException e) {
      throw new IOException(
          "the directory %s does not exist (create it first)".formatted(directory), e);
    } catch (AccessDeniedException e) {
      throw new IOException(
          "permission denied (can this user write to %s?)".formatted(directory), e);
    }
  }

  Path path() {
    return path;
  }

  private static int bytesOf(Path path) {
    return path.toString().getBytes(StandardCharsets.UTF_8).length;
  }

  /**
   * Refuses to replace a file that is not a socket, or a socket on which a running agent listens.
   */
  private void refuseToReplaceOthers() throws IOException {
    if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    int mode = (int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS);
    if ((mode & FILE_TYPE_MASK) != SOCKET_TYPE) {
      throw new IOException(
          "the file is not a socket (remove it, or set -rpc-socket to another path)");
    }
    try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
      throw new IOException(
          "a running agent uses this socket (stop that agent, or set -rpc-socket to another path)");
    } catch (ConnectException e) {
      // No process listens, so the agent that created the socket is dead.
    }
  }

  /**
   * Other users could connect between the creation of the socket and the change of its permissions.
   * The socket is therefore created in a private directory, and then moved.
   */
  private ServerSocketChannel bind() throws IOException {
    Path temporaryDirectory = newTemporaryDirectory();
    Path temporary = temporaryDirectory.resolve(TEMPORARY_NAME);
    var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      socket.bind(UnixDomainSocketAddress.of(temporary));
      Files.setPosixFilePermissions(temporary, OWNER_ONLY);
      fileKey = Optional.ofNullable(attributes(temporary).fileKey());
      Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    } finally {
      Files.deleteIfExists(temporary);
      Files.delete(temporaryDirectory);
    }
  }

  private Path newTemporaryDirectory() throws IOException {
    for (int i = 0; i < MAX_TEMPORARY_DIRECTORIES; i++) {
      try {
        return Files.createDirectory(
            directory.resolve(TEMPORARY_DIRECTORY.formatted(i)),
            PosixFilePermissions.asFileAttribute(OWNER_ONLY_DIRECTORY));
      } catch (FileAlreadyExistsException e) {
        // The directory belongs to an agent that is starting, or was killed while starting.
      }
    }
    throw new IOException("no free name for a temporary directory in " + directory);
  }

  /** Deletes the file, unless another agent has replaced it. */
  void delete() {
    try {
      if (Optional.ofNullable(attributes(path).fileKey()).equals(fileKey)) {
        Files.delete(path);
      }
    } catch (IOException e) {
      // The file is already gone or cannot be deleted. The next agent replaces a stale socket.
    }
  }

  private static BasicFileAttributes attributes(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
  }
}
