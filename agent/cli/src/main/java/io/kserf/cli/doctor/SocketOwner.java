package io.kserf.cli.doctor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A process of this host that holds a socket.
 *
 * @param name of its program, as {@code ps} shows it
 */
record SocketOwner(long pid, String name) {

  /**
   * Empty if it is another user's process, whose files only root may see. A process that the owner
   * has just started holds the socket, too, until it runs its own program.
   */
  static Optional<SocketOwner> of(Path proc, BoundSocket socket) {
    String wanted = "socket:[" + socket.inode() + "]";
    Set<Path> holders = new HashSet<>();
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
      for (Path process : processes) {
        if (holds(process, wanted)) {
          holders.add(process);
        }
      }
    } catch (IOException e) {
      // Another system than Linux.
    }
    return holders.stream()
        .filter(process -> !holders.contains(proc.resolve(status(process, "PPid"))))
        .findFirst()
        .map(process -> new SocketOwner(pid(process), status(process, "Name")));
  }

  private static boolean holds(Path process, String wanted) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(process.resolve("fd"))) {
      for (Path file : files) {
        if (isLinkTo(file, wanted)) {
          return true;
        }
      }
    } catch (IOException e) {
      // Another user's, or it has just ended.
    }
    return false;
  }

  private static boolean isLinkTo(Path file, String wanted) {
    try {
      return Files.readSymbolicLink(file).toString().equals(wanted);
    } catch (IOException e) {
      return false; // It was closed meanwhile.
    }
  }

  private static long pid(Path process) {
    return Long.parseLong(process.getFileName().toString());
  }

  /** A field of {@code /proc/PID/status}; "?" if the process has ended. */
  private static String status(Path process, String field) {
    try (Stream<String> lines = Files.lines(process.resolve("status"))) {
      return lines
          .filter(line -> line.startsWith(field + ":"))
          .map(line -> line.substring(field.length() + 1).strip())
          .findFirst()
          .orElse("?");
    } catch (IOException | UncheckedIOException e) {
      return "?";
    }
  }

  @Override
  public String toString() {
    return "process %d (%s)".formatted(pid, name);
  }
}
