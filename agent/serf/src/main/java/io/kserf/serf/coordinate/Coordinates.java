package io.kserf.serf.coordinate;

import io.kserf.serf.Coordinate;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.WireCoordinate;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Maintains network coordinates. Each ack that this member sends carries its coordinate, and each
 * ack that it receives moves that coordinate. To save memory, the latest coordinate and round-trip
 * times of each other member are packed into one array, called a row.
 */
public final class Coordinates {
  private static final long MAX_RTT_NANOS = 10_000_000_000L;

  // Indexes into a row, after the components of the vector.
  private static final int ERROR = Vivaldi.DIMENSIONS;
  private static final int ADJUSTMENT = ERROR + 1;
  private static final int HEIGHT = ADJUSTMENT + 1;
  private static final int ROUND_TRIPS = HEIGHT + 1;
  private static final int ROW_LENGTH = ROUND_TRIPS + LatencyFilter.SAMPLES;

  private final SerfContext context;
  private final Predicate<String> isMember;
  private final boolean enabled;
  private final Vivaldi vivaldi;
  private final Map<String, double[]> rows = new HashMap<>();

  public Coordinates(SerfContext context, Predicate<String> isMember) {
    this.isMember = isMember;
    this.context = context;
    this.enabled = context.settings().coordinates();
    this.vivaldi = new Vivaldi(context.random());
  }

  public int resets() {
    return vivaldi.resets();
  }

  /** Returns this member's coordinate, encoded as the payload of an ack. */
  public byte[] ackPayload() {
    return enabled ? vivaldi.own().toAckPayload() : new byte[0];
  }

  /** Updates the coordinates with an ack that arrived {@code rttNanos} after its ping. */
  public void onRoundTrip(String name, long rttNanos, byte[] payload) {
    if (!enabled || payload.length == 0) {
      return;
    }
    WireCoordinate coordinate;
    try {
      coordinate = WireCoordinate.fromAckPayload(payload);
    } catch (MalformedMessageException e) {
      reject(Log.Level.ERR, e);
      return;
    }
    try {
      update(name, coordinate, rttNanos);
    } catch (MalformedMessageException e) {
      reject(Log.Level.TRACE, e.causing("Rejected coordinate from " + name));
    }
  }

  private void reject(Log.Level level, MalformedMessageException cause) {
    context.count("serf.coordinate.rejected");
    context.malformed(level, cause);
  }

  private void update(String name, WireCoordinate other, long rttNanos) {
    requireUsable(other);
    if (rttNanos < 0 || rttNanos > MAX_RTT_NANOS) {
      throw new MalformedMessageException(
          "round trip time not in valid range, duration %d ns is not a positive value less than 10s"
              .formatted(rttNanos));
    }
    if (rttNanos == 0) {
      context.count("serf.coordinate.zero-rtt");
    }
    WireCoordinate before = vivaldi.own();
    double[] row = rowOf(name);
    vivaldi.update(other, LatencyFilter.filter(row, ROUND_TRIPS, Vivaldi.toSeconds(rttNanos)));
    context.sample(
        "serf.coordinate.adjustment-ms", Vivaldi.distanceNanos(before, vivaldi.own()) / 1e6);
    write(other, row);
  }

  private double[] rowOf(String name) {
    double[] row = rows.get(name);
    if (row == null) {
      row = new double[ROW_LENGTH];
      LatencyFilter.clear(row, ROUND_TRIPS);
      if (isMember.test(name)) {
        rows.put(name, row);
      }
    }
    return row;
  }

  private static void write(WireCoordinate coordinate, double[] row) {
    System.arraycopy(coordinate.vec(), 0, row, 0, Vivaldi.DIMENSIONS);
    row[ERROR] = coordinate.error();
    row[ADJUSTMENT] = coordinate.adjustment();
    row[HEIGHT] = coordinate.height();
  }

  private static void requireUsable(WireCoordinate other) {
    if (other.vec().length != Vivaldi.DIMENSIONS) {
      throw new MalformedMessageException("dimensions aren't compatible");
    }
    if (!Vivaldi.isFinite(other)) {
      throw new MalformedMessageException("coordinate is invalid");
    }
  }

  /** Returns the latest known coordinate of a member, or null if there is none. */
  public @Nullable Coordinate find(String name) {
    if (!enabled) {
      return null;
    }
    if (name.equals(context.self())) {
      WireCoordinate own = vivaldi.own();
      return toCoordinate(own.vec(), own.error(), own.adjustment(), own.height());
    }
    double[] row = rows.get(name);
    return row == null ? null : toCoordinate(row, row[ERROR], row[ADJUSTMENT], row[HEIGHT]);
  }

  /** Drops the coordinate of a member that was removed from the table. */
  public void forget(String name) {
    rows.remove(name);
  }

  private static Coordinate toCoordinate(
      double[] numbers, double error, double adjustment, double height) {
    List<Double> vec = Arrays.stream(numbers, 0, Vivaldi.DIMENSIONS).boxed().toList();
    return new Coordinate(vec, error, adjustment, height);
  }
}
