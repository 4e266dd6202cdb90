package io.kserf.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Recorded runs of HashiCorp's command line. */
public final class RecordedCommands {
  private RecordedCommands() {}

  public static List<JsonNode> of(String file) {
    List<JsonNode> vectors = new ArrayList<>();
    try (var in = RecordedCommands.class.getResourceAsStream("/vectors/" + file)) {
      new ObjectMapper().readTree(in).get("vectors").forEach(vectors::add);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return vectors;
  }

  /** The arguments after {@code serf}. */
  public static List<String> words(JsonNode command) {
    List<String> words = new ArrayList<>();
    command.forEach(word -> words.add(word.asText()));
    return words.subList(1, words.size());
  }
}
