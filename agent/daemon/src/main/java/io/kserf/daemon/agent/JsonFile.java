package io.kserf.daemon.agent;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.kserf.daemon.config.JsonReader;
import io.kserf.node.storage.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Reads and writes the agent's small JSON files, in Serf's format. */
public final class JsonFile {
  private JsonFile() {}

  /** A list of strings. */
  public static List<String> readList(Path file) throws IOException {
    try (JsonParser json = open(file, JsonToken.START_ARRAY, "a list of strings")) {
      var items = new ArrayList<String>();
      while (json.nextToken() != JsonToken.END_ARRAY) {
        items.add(text(json, "a list of strings"));
      }
      return items;
    }
  }

  /** An object whose values are strings. */
  static Map<String, String> readMap(Path file) throws IOException {
    try (JsonParser json = open(file, JsonToken.START_OBJECT, "an object of strings")) {
      var members = new LinkedHashMap<String, String>();
      while (json.nextToken() != JsonToken.END_OBJECT) {
        String key = json.currentName();
        json.nextToken();
        members.put(key, text(json, "an object of strings"));
      }
      return members;
    }
  }

  private static JsonParser open(Path file, JsonToken wanted, String what) throws IOException {
    JsonParser json = new JsonFactory().createParser(Files.readAllBytes(file));
    if (json.nextToken() != wanted) {
      throw new JsonProblem("expected " + what);
    }
    return json;
  }

  private static String text(JsonParser json, String what) throws IOException {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      throw new JsonProblem("expected " + what);
    }
    return json.getText();
  }

  /**
   * The same, with Serf's text for the operation that failed.
   *
   * @param what the file's content, such as {@code tags}
   */
  static String explain(String what, Path file, IOException e) {
    String why = explain(file, e);
    return switch (e) {
      case java.nio.file.NoSuchFileException _ -> why;
      case JsonProblem _, JsonProcessingException _ ->
          "Failed to decode %s file: %s".formatted(what, why);
      default -> "Failed to read %s file: %s".formatted(what, why);
    };
  }

  /** Why a file could not be read or decoded, on one line. */
  public static String explain(Path file, IOException e) {
    return switch (e) {
      case JsonProblem problem -> problem.getMessage() + " in " + file;
      case JsonProcessingException json -> file + ": " + JsonReader.explain(json);
      case java.nio.file.NoSuchFileException _ -> "stat " + file + ": no such file or directory";
      case java.nio.file.AccessDeniedException _ -> "open " + file + ": permission denied";
      default -> file + ": " + e.getMessage();
    };
  }

  /** The file contains JSON of the wrong type. */
  private static final class JsonProblem extends IOException {
    private static final long serialVersionUID = 1L;

    JsonProblem(String message) {
      super(message);
    }

    @Override
    public String getMessage() {
      return String.valueOf(super.getMessage());
    }
  }

  static void write(Path file, SortedMap<String, String> members) throws IOException {
    AtomicFile.write(file, format(members));
  }

  /** Indented by two blanks, without a newline at the end. */
  static String format(SortedMap<String, String> members) {
    if (members.isEmpty()) {
      return "{}";
    }
    return members.entrySet().stream()
        .map(member -> "  " + quote(member.getKey()) + ": " + quote(member.getValue()))
        .collect(Collectors.joining(",\n", "{\n", "\n}"));
  }

  /**
   * Escapes as Go's encoder does, which includes characters that could end a script element in a
   * web page.
   */
  private static String quote(String text) {
    String escaped = new String(JsonStringEncoder.getInstance().quoteAsString(text));
    return '"'
        + escaped.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026")
        + '"';
  }
}
