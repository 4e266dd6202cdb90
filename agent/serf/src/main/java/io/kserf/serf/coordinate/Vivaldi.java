package io.kserf.serf.coordinate;

import io.kserf.serf.wire.WireCoordinate;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * This member's position in the network. The distance between two coordinates estimates the
 * round-trip time between their members. Dabek et al., "Vivaldi: A Decentralized Network Coordinate
 * System", 2004, with heights; adjustment terms after Lee et al., "On Suitability of Euclidean
 * Embedding for Host-Based Network Coordinate Systems", 2009; gravity after Ledlie et al., "Network
 * Coordinates in the Wild", 2007.
 *
 * <p>All sums are computed in the same order as in Serf, so that the same samples give the same
 * bits.
 */
final class Vivaldi {
  static final int DIMENSIONS = 8;
  static final double ERROR_MAX = 1.5;
  static final double HEIGHT_MIN = 10e-6;

  /** The paper's c_e: how far one sample moves the estimate of the error. */
  private static final double CE = 0.25;

  /** The paper's c_c: how far one sample moves the coordinate. */
  private static final double CC = 0.25;

  private static final int ADJUSTMENT_SAMPLES = 20;
  private static final double GRAVITY_RHO = 150.0;
  private static final double ZERO_THRESHOLD = 1e-6;

  private static final WireCoordinate ORIGIN =
      new WireCoordinate(new double[DIMENSIONS], ERROR_MAX, 0, HEIGHT_MIN);

  private final RandomGenerator random;
  private final double[] recentErrors = new double[ADJUSTMENT_SAMPLES];
  private int nextError;
  private WireCoordinate own = ORIGIN;
  private int resets;

  Vivaldi(RandomGenerator random) {
    this.random = random;
  }

  WireCoordinate own() {
    return own;
  }

  /** Returns how often the local coordinate was reset because it became infinite or NaN. */
  int resets() {
    return resets;
  }

  static boolean isFinite(WireCoordinate coordinate) {
    return Arrays.stream(coordinate.vec()).allMatch(Double::isFinite)
        && Double.isFinite(coordinate.error())
        && Double.isFinite(coordinate.adjustment())
        && Double.isFinite(coordinate.height());
  }

  /**
   * Moves toward or away from {@code other}, so that the distance approaches the round-trip time.
   *
   * @param seconds the filtered round-trip time
   */
  void update(WireCoordinate other, double seconds) {
    own = attract(other, seconds);
    own = adjust(seconds - rawDistance(own, other));
    own = gravitate();
    if (!isFinite(own)) {
      own = ORIGIN;
      resets++;
    }
  }

  private WireCoordinate attract(WireCoordinate other, double seconds) {
    double distance = toSeconds(distanceNanos(own, other));
    double rtt = Math.max(seconds, ZERO_THRESHOLD);
    double wrongness = Math.abs(distance - rtt) / rtt;
    double totalError = Math.max(own.error() + other.error(), ZERO_THRESHOLD);
    double weight = own.error() / totalError;
    double error = Math.min(CE * weight * wrongness + own.error() * (1.0 - CE * weight), ERROR_MAX);
    var withError = new WireCoordinate(own.vec(), error, own.adjustment(), own.height());
    return push(withError, CC * weight * (rtt - distance), other);
  }

  /** The adjustment is half the mean error of recent estimates, because each end corrects half. */
  private WireCoordinate adjust(double errorSeconds) {
    recentErrors[nextError] = errorSeconds;
    nextError = (nextError + 1) % recentErrors.length;
    double sum = 0;
    for (double error : recentErrors) {
      sum += error;
    }
    return new WireCoordinate(
        own.vec(), own.error(), sum / (2.0 * recentErrors.length), own.height());
  }

  /** Keeps the whole cluster from drifting away from the origin. */
  private WireCoordinate gravitate() {
    double distance = toSeconds(distanceNanos(ORIGIN, own));
    double ratio = distance / GRAVITY_RHO;
    return push(own, -1.0 * (ratio * ratio), ORIGIN);
  }

  /** Returns {@code from} after pushing it away from {@code other} by {@code force} seconds. */
  private WireCoordinate push(WireCoordinate from, double force, WireCoordinate other) {
    double[] direction = difference(from.vec(), other.vec());
    double magnitude = magnitude(direction);
    double height = from.height();
    if (magnitude > ZERO_THRESHOLD) {
      scale(direction, 1.0 / magnitude);
      height = (height + other.height()) * force / magnitude + height;
      height = Math.max(height, HEIGHT_MIN);
    } else {
      direction = randomDirection();
    }
    double[] vec = new double[from.vec().length];
    for (int i = 0; i < vec.length; i++) {
      vec[i] = from.vec()[i] + direction[i] * force;
    }
    return new WireCoordinate(vec, from.error(), from.adjustment(), height);
  }

  /** Two coordinates at the same position move apart in a random direction. */
  private double[] randomDirection() {
    double[] direction = new double[DIMENSIONS];
    for (int i = 0; i < DIMENSIONS; i++) {
      direction[i] = random.nextDouble() - 0.5;
    }
    double magnitude = magnitude(direction);
    if (magnitude > ZERO_THRESHOLD) {
      scale(direction, 1.0 / magnitude);
      return direction;
    }
    double[] firstAxis = new double[DIMENSIONS];
    firstAxis[0] = 1.0;
    return firstAxis;
  }

  /** Returns the estimated round-trip time between two coordinates, truncated to nanoseconds. */
  static long distanceNanos(WireCoordinate a, WireCoordinate b) {
    double distance = rawDistance(a, b);
    double adjusted = distance + a.adjustment() + b.adjustment();
    return (long) ((adjusted > 0.0 ? adjusted : distance) * 1e9);
  }

  private static double rawDistance(WireCoordinate a, WireCoordinate b) {
    return magnitude(difference(a.vec(), b.vec())) + a.height() + b.height();
  }

  private static double[] difference(double[] a, double[] b) {
    double[] difference = new double[a.length];
    for (int i = 0; i < a.length; i++) {
      difference[i] = a[i] - b[i];
    }
    return difference;
  }

  private static double magnitude(double[] vec) {
    double sum = 0;
    for (double component : vec) {
      sum += component * component;
    }
    return Math.sqrt(sum);
  }

  private static void scale(double[] vec, double factor) {
    for (int i = 0; i < vec.length; i++) {
      vec[i] *= factor;
    }
  }

  /**
   * Converts as Go does: whole seconds and the remainder separately, which affects the last bit.
   */
  static double toSeconds(long nanos) {
    return nanos / 1_000_000_000 + (nanos % 1_000_000_000) / 1e9;
  }
}
