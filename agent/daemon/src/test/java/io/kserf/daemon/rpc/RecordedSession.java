package io.kserf.daemon.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * One connection to HashiCorp's agent, as it was recorded.
 *
 * @param steps none if the agent could not be reached
 * @param closed whether the agent ended the connection
 */
record RecordedSession(String name, List<Step> steps, boolean closed) {

  /** Bytes that were sent in one direction. */
  record Step(boolean fromClient, byte[] bytes) {}

  /** Returns all sessions of a file, in the order in which they were recorded. */
  static List<RecordedSession> all(String file) {
    var sessions = new ArrayList<RecordedSession>();
    try (var in = RecordedSession.class.getResourceAsStream("/vectors/" + file)) {
      for (JsonNode vector : new ObjectMapper().readTree(in).get("vectors")) {
        sessions.add(
            new RecordedSession(
                vector.get("name").asText(),
                stepsOf(vector.get("sessions").path(0)),
                vector.path("server_closed_connection").asBoolean()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return sessions;
  }

  static RecordedSession named(String file, String name) {
    return all(file).stream()
        .filter(session -> session.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no vector is named " + name));
  }

  private static List<Step> stepsOf(JsonNode session) {
    var steps = new ArrayList<Step>();
    for (JsonNode step : session) {
      byte[] bytes = HexFormat.of().parseHex(step.get("hex").asText());
      steps.add(new Step(step.get("dir").asText().equals("c2s"), bytes));
    }
    return steps;
  }
}
