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
 * A process on this host that holds a socket.
 *
 * @param name the program's name, as {@code ps} shows it
 */
record SocketOwner(long pid, String name) {

  /**
   * Returns the owner, unless it belongs to another user, whose open files only root can see. A
   * newly forked child also holds the socket until it calls exec, so children of other holders are
   * ignored.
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
      // This system is not Linux.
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
      // The process belongs to another user, or has just exited.
    }
    return false;
  }

  private static boolean isLinkTo(Path file, String wanted) {
    try {
      return Files.readSymbolicLink(file).toString().equals(wanted);
    } catch (IOException e) {
      return false; // The file has just been closed.
    }
  }

  private static long pid(Path process) {
    return Long.parseLong(process.getFileName().toString());
  }

  /** Returns a field of {@code /proc/PID/status}, or "?" if the process has exited. */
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
