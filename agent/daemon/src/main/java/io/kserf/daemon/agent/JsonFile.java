package io.kserf.daemon.agent;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.kserf.daemon.config.JsonReader;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads the keyring file and the tags file, and describes their errors as Serf does. */
public final class JsonFile {
  private JsonFile() {}

  /** The file contains valid JSON of the wrong type. */
  private static final class WrongTypeException extends IOException {
    WrongTypeException(String expected) {
      super("expected " + expected);
    }
  }

  /** Reads an array of strings. */
  public static List<String> readList(Path file) throws IOException {
    return JsonReader.stringList(JsonReader.parse(Files.readAllBytes(file)))
        .orElseThrow(() -> new WrongTypeException("a list of strings"));
  }

  /** Reads an object whose values are strings. */
  static Map<String, String> readMap(Path file) throws IOException {
    return JsonReader.stringMap(JsonReader.parse(Files.readAllBytes(file)))
        .orElseThrow(() -> new WrongTypeException("an object of strings"));
  }

  /**
   * Describes the error, starting with Serf's text for the operation that failed.
   *
   * @param content what the file contains, such as {@code tags}
   */
  public static String explain(String content, Path file, IOException e) {
    String reason = explain(file, e);
    return switch (e) {
      case NoSuchFileException _ -> reason;
      case WrongTypeException _, JsonProcessingException _ ->
          "Failed to decode %s file: %s".formatted(content, reason);
      default -> "Failed to read %s file: %s".formatted(content, reason);
    };
  }

  /** Describes in one line why a file could not be read, decoded or written. */
  public static String explain(Path file, IOException e) {
    return switch (e) {
      case WrongTypeException _ -> e.getMessage() + " in " + file;
      case JsonProcessingException json -> file + ": " + JsonReader.explain(json);
      case NoSuchFileException _ -> "stat " + file + ": no such file or directory";
      case AccessDeniedException _ -> "open " + file + ": permission denied";
      default -> file + ": " + e.getMessage();
    };
  }
}
