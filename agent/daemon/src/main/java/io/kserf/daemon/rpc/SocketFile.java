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
 * The file of a listening Unix socket: created so that no other user can ever connect, replaces the
 * file of a dead agent, and is deleted at the end.
 */
final class SocketFile {
  /** Bytes of a path that the JDK takes; Linux has room for 108 with the zero at the end. */
  private static final int MAX_PATH_BYTES = 106;

  /**
   * The temporary folder next to the socket, accessible only to its owner, in which the socket is
   * created.
   */
  private static final String TEMPORARY_FOLDER = ".k%03d";

  // S_IFMT and S_IFSOCK of stat(2). The JDK does not tell sockets from devices and named pipes.
  private static final int FILE_TYPE_MASK = 0xF000;
  private static final int SOCKET_TYPE = 0xC000;

  private static final int MAX_TEMPORARY_FOLDERS = 1000;
  private static final String TEMPORARY_NAME = "s";
  private static final int MAX_FOLDER_BYTES = MAX_PATH_BYTES - "/.k000/s".length();

  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rw-------");
  private static final Set<PosixFilePermission> OWNER_ONLY_FOLDER =
      PosixFilePermissions.fromString("rwx------");

  private final Path path;
  private final Path folder;
  private Optional<Object> fileKey = Optional.empty();

  SocketFile(Path path) {
    this.path = path.toAbsolutePath();
    this.folder = Optional.ofNullable(this.path.getParent()).orElse(this.path);
  }

  /**
   * Makes the socket and listens.
   *
   * @throws IOException with a line for the user if it cannot be made, or the path is taken
   */
  ServerSocketChannel create() throws IOException {
    if (bytesOf(path) > MAX_PATH_BYTES || bytesOf(folder) > MAX_FOLDER_BYTES) {
      throw new IOException(
          "the path is too long: it may have %d bytes, and its folder %d"
              .formatted(MAX_PATH_BYTES, MAX_FOLDER_BYTES));
    }
    try {
      refuseToReplaceOthers();
      return bind();
    } catch (NoSuchFileException e) {
      throw new IOException("there is no folder %s (make it first)".formatted(folder), e);
    } catch (AccessDeniedException e) {
      throw new IOException("permission denied (may this user write to %s?)".formatted(folder), e);
    }
  }

  private static int bytesOf(Path path) {
    return path.toString().getBytes(StandardCharsets.UTF_8).length;
  }

  /**
   * Never replaces a file that is not a socket, or a socket that answers: it belongs to a running
   * agent.
   */
  private void refuseToReplaceOthers() throws IOException {
    if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    int mode = (int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS);
    if ((mode & FILE_TYPE_MASK) != SOCKET_TYPE) {
      throw new IOException(
          "something else is there (remove it, or give -rpc-socket another path)");
    }
    try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
      throw new IOException(
          "a running agent listens there (stop that one, or give -rpc-socket another path)");
    } catch (ConnectException e) {
      // No process listens: the agent that made it is dead.
    }
  }

  /**
   * Others could connect between the call that creates a socket and the one that sets its
   * permissions. So it is created where they have no access, and then moved.
   */
  private ServerSocketChannel bind() throws IOException {
    Path temporaryFolder = newTemporaryFolder();
    Path temporary = temporaryFolder.resolve(TEMPORARY_NAME);
    var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      socket.bind(UnixDomainSocketAddress.of(temporary));
      Files.setPosixFilePermissions(temporary, OWNER_ONLY);
      fileKey = Optional.ofNullable(attributes(temporary).fileKey());
      Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
      return socket;
    } catch (IOException e) {
      QuietClose.quietly(socket);
      throw e;
    } finally {
      Files.deleteIfExists(temporary);
      Files.delete(temporaryFolder);
    }
  }

  private Path newTemporaryFolder() throws IOException {
    for (int i = 0; i < MAX_TEMPORARY_FOLDERS; i++) {
      try {
        return Files.createDirectory(
            folder.resolve(TEMPORARY_FOLDER.formatted(i)),
            PosixFilePermissions.asFileAttribute(OWNER_ONLY_FOLDER));
      } catch (FileAlreadyExistsException e) {
        // It belongs to an agent that is starting now, or was killed while starting.
      }
    }
    throw new IOException("no free name for a folder in " + folder);
  }

  /** Deletes the file, unless another agent has replaced it. */
  void delete() {
    try {
      if (Optional.ofNullable(attributes(path).fileKey()).equals(fileKey)) {
        Files.delete(path);
      }
    } catch (IOException e) {
      // Already deleted, or cannot be deleted: the next agent detects that no process listens.
    }
  }

  private static BasicFileAttributes attributes(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
  }
}
