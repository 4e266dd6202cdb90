package io.kserf.cli.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.command.CommandException;
import java.util.List;

/** The {@code NAME [PAYLOAD]} arguments of {@code event} and {@code query}. */
record NamedPayload(String name, byte[] payload) {
  /**
   * @param what the subject of an error message, such as {@code An event}
   */
  static NamedPayload of(List<String> words, String what) {
    if (words.isEmpty()) {
      throw CommandException.misuse(what + " name must be specified.");
    }
    if (words.size() > 2) {
      throw CommandException.misuse(
          "Too many command line arguments. Only a name and payload must be specified.");
    }
    byte[] payload = words.size() == 2 ? words.get(1).getBytes(UTF_8) : new byte[0];
    return new NamedPayload(words.getFirst(), payload);
  }
}
