package io.kserf.daemon.agent;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.kserf.node.storage.AtomicFile;
import io.kserf.serf.SerfException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/** The file in which an agent keeps its tags, so that changes survive a restart. */
record TagsFile(Path path) {

  /**
   * Returns the tags from the previous run, or empty if the file does not exist.
   *
   * @throws AgentException if the file cannot be read or decoded
   */
  Optional<Map<String, String>> read() {
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    try {
      return Optional.of(JsonFile.readMap(path));
    } catch (IOException e) {
      throw AgentException.setup(JsonFile.explain("tags", path, e));
    }
  }

  /**
   * @throws SerfException if the file cannot be written
   */
  void write(Map<String, String> tags) {
    try {
      AtomicFile.write(path, format(tags));
    } catch (IOException e) {
      throw new SerfException("Failed to write tags file: " + JsonFile.explain(path, e), e);
    }
  }

  /** Formats the tags as Serf does: sorted, indented by two spaces, without a final newline. */
  private static String format(Map<String, String> tags) {
    var json = new StringJoiner(",\n", "{\n", "\n}").setEmptyValue("{}");
    new TreeMap<>(tags).forEach((key, value) -> json.add("  " + quote(key) + ": " + quote(value)));
    return json.toString();
  }

  /** Go's JSON encoder also escapes the characters that are special in HTML. */
  private static String quote(String text) {
    String quoted = '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    return quoted.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026");
  }
}
