package io.kserf.serf.wire;

import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;

/**
 * Announces that {@code node} leaves. It is sent by that member, or by another member in a
 * force-leave.
 *
 * @param prune whether to remove the member immediately, without a tombstone
 */
public record LeaveIntent(long lamportTime, String node, boolean prune) implements SerfMessage {
  static final int TYPE = 0;
  private static final StructSchema FIELDS = StructSchema.of("LTime", "Node", "Prune");

  static LeaveIntent readBody(MsgpackReader in) {
    long lamportTime = 0;
    String node = "";
    boolean prune = false;
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      switch (struct.field()) {
        case "LTime" -> lamportTime = LamportTime.read(in);
        case "Node" -> node = in.string();
        case "Prune" -> prune = in.bool();
        default -> in.skip();
      }
    }
    return new LeaveIntent(lamportTime, node, prune);
  }

  @Override
  public void writeBody(MsgpackWriter out) {
    out.mapHeader(3);
    out.field("LTime").unsigned(lamportTime);
    out.field("Node").string(node);
    out.field("Prune").bool(prune);
  }
}
