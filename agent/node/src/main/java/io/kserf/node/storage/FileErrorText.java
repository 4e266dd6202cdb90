package io.kserf.node.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.Objects;

/** The operating system's error texts for files. */
final class FileErrorText {
  private FileErrorText() {}

  /** For instance {@code permission denied} or {@code no space left on device}. */
  static String text(IOException failure) {
    return switch (failure) {
      case AccessDeniedException e -> "permission denied";
      case NoSuchFileException e -> "no such file or directory";
      case FileSystemException e when e.getReason() != null ->
          e.getReason().toLowerCase(Locale.ROOT);
      default ->
          Objects.toString(failure.getMessage(), failure.toString()).toLowerCase(Locale.ROOT);
    };
  }
}
