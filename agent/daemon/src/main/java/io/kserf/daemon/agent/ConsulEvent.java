package io.kserf.daemon.agent;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.StructSchema;
import java.util.Optional;

/**
 * An event from {@code consul event}, which Consul wraps in a Serf user event.
 *
 * @param nodeFilter selects the Consul agents that handle the event; an empty filter matches all
 */
public record ConsulEvent(
    String id,
    String name,
    String payload,
    String nodeFilter,
    String serviceFilter,
    String tagFilter) {
  private static final String PREFIX = "consul:event:";
  private static final StructSchema FIELDS = StructSchema.of("ID", "n", "p", "nf", "sf", "tf");

  /** Decodes a user event, or returns empty if it is not a Consul event. */
  public static Optional<ConsulEvent> of(String name, byte[] payload) {
    if (!name.startsWith(PREFIX)) {
      return Optional.empty();
    }
    try {
      return Optional.of(read(new MsgpackReader(payload)));
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }

  private static ConsulEvent read(MsgpackReader in) {
    String id = "";
    String name = "";
    String payload = "";
    String nodeFilter = "";
    String serviceFilter = "";
    String tagFilter = "";
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      switch (struct.field()) {
        case "ID" -> id = in.string();
        case "n" -> name = in.string();
        case "p" -> payload = in.string();
        case "nf" -> nodeFilter = in.string();
        case "sf" -> serviceFilter = in.string();
        case "tf" -> tagFilter = in.string();
        default -> in.skip();
      }
    }
    return new ConsulEvent(id, name, payload, nodeFilter, serviceFilter, tagFilter);
  }
}
