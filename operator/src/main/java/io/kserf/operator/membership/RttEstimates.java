package io.kserf.operator.membership;

import io.kserf.rpc.protocol.RpcCoordinate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Round-trip times between members, estimated from their network coordinates. Each member is
 * compared with the same set of at most {@value #REFERENCE_MEMBERS} reference members, so that the
 * cost grows only linearly.
 *
 * @param medians each member's median round-trip time to the references
 * @param spread the percentiles over all these pairs; empty if there are none
 */
public record RttEstimates(Map<String, Duration> medians, Optional<Spread> spread) {
  public static final int REFERENCE_MEMBERS = 64;

  private static final double P50 = 0.5;
  private static final double P99 = 0.99;

  /** The median and the 99th percentile of the round-trip times. */
  public record Spread(Duration p50, Duration p99) {}

  public RttEstimates {
    medians = Map.copyOf(medians);
  }

  public static RttEstimates unknown() {
    return new RttEstimates(Map.of(), Optional.empty());
  }

  /**
   * Computes the estimates. Members whose coordinates have a different dimensionality than the
   * first member's are ignored.
   */
  public static RttEstimates between(Map<String, RpcCoordinate> coordinates) {
    var byMember = comparable(new TreeMap<>(coordinates));
    var references = references(new ArrayList<>(byMember.keySet()));
    var medians = new HashMap<String, Duration>();
    long[] roundTrips = new long[byMember.size() * references.size()];
    int count = 0;
    for (var member : byMember.entrySet()) {
      int start = count;
      for (var reference : references) {
        var referenceCoordinate = byMember.get(reference);
        if (referenceCoordinate != null && !reference.equals(member.getKey())) {
          roundTrips[count++] = member.getValue().distanceTo(referenceCoordinate).toNanos();
        }
      }
      if (count > start) {
        medians.put(member.getKey(), percentile(P50, Arrays.copyOfRange(roundTrips, start, count)));
      }
    }
    var pairs = Arrays.copyOf(roundTrips, count);
    return new RttEstimates(
        medians,
        count == 0
            ? Optional.empty()
            : Optional.of(new Spread(percentile(P50, pairs), percentile(P99, pairs))));
  }

  public Optional<Duration> medianOf(String member) {
    return Optional.ofNullable(medians.get(member));
  }

  private static SortedMap<String, RpcCoordinate> comparable(
      SortedMap<String, RpcCoordinate> coordinates) {
    if (!coordinates.isEmpty()) {
      int dimensions = coordinates.firstEntry().getValue().vec().size();
      coordinates.values().removeIf(coordinate -> coordinate.vec().size() != dimensions);
    }
    return coordinates;
  }

  /**
   * Picks references at even intervals from the sorted names, because names often contain a
   * member's location.
   */
  private static List<String> references(List<String> names) {
    if (names.size() <= REFERENCE_MEMBERS) {
      return names;
    }
    return IntStream.range(0, REFERENCE_MEMBERS)
        .mapToObj(i -> names.get(i * names.size() / REFERENCE_MEMBERS))
        .toList();
  }

  /** Sorts the array in place. */
  private static Duration percentile(double share, long[] nanos) {
    Arrays.sort(nanos);
    return Duration.ofNanos(nanos[Math.max(0, (int) Math.ceil(share * nanos.length) - 1)]);
  }
}
