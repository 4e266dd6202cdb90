package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;

/**
 * A network coordinate in primitive values, which is sent as the payload of an ack. All values are
 * in seconds, except {@code error}, which has no unit.
 *
 * @param vec a shared array that must not be modified
 */
public record WireCoordinate(double[] vec, double error, double adjustment, double height) {
  private static final int PING_VERSION = 1;
  private static final StructSchema FIELDS =
      StructSchema.of("Vec", "Error", "Adjustment", "Height");

  /**
   * Decodes the non-empty payload of an ack.
   *
   * @throws MalformedMessageException if the payload has an unknown version or is not a coordinate
   */
  public static WireCoordinate fromAckPayload(byte[] payload) {
    var in = new MsgpackReader(payload);
    int version = in.rawByte();
    if (version != PING_VERSION) {
      throw new MalformedMessageException("Unsupported ping version: " + version);
    }
    try {
      return read(in);
    } catch (MalformedMessageException e) {
      throw e.causing("Failed to decode coordinate from ping");
    }
  }

  private static WireCoordinate read(MsgpackReader in) {
    double[] vec = new double[0];
    double error = 0;
    double adjustment = 0;
    double height = 0;
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      switch (struct.field()) {
        case "Vec" -> vec = readVec(in);
        case "Error" -> error = in.float64();
        case "Adjustment" -> adjustment = in.float64();
        case "Height" -> height = in.float64();
        default -> in.skip();
      }
    }
    return new WireCoordinate(vec, error, adjustment, height);
  }

  private static double[] readVec(MsgpackReader in) {
    double[] vec = new double[Math.max(in.arrayHeader(), 0)];
    for (int i = 0; i < vec.length; i++) {
      vec[i] = in.float64();
    }
    return vec;
  }

  public byte[] toAckPayload() {
    var out = new MsgpackWriter();
    out.rawByte(PING_VERSION).mapHeader(4);
    out.field("Adjustment").float64(adjustment);
    out.field("Error").float64(error);
    out.field("Height").float64(height);
    out.field("Vec").arrayHeader(vec.length);
    for (double component : vec) {
      out.float64(component);
    }
    return out.toByteArray();
  }
}
