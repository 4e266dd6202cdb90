package io.kserf.operator.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.rpc.protocol.RpcCoordinate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RttEstimatesTest {
  @Test
  void aMembersDistanceIsTheMedianOfThoseToTheOthers() {
    var rttEstimates =
        RttEstimates.between(Map.of("a", at(0), "b", at(2), "c", at(3), "d", at(10)));

    assertThat(rttEstimates.medianOf("a")).contains(Duration.ofMillis(3));
    assertThat(rttEstimates.medianOf("d")).contains(Duration.ofMillis(8));
  }

  @Test
  void theClustersSpreadIsThatOfAllPairs() {
    // 1, 9 and 10 ms, each seen from both ends.
    var rttEstimates = RttEstimates.between(Map.of("a", at(0), "b", at(1), "c", at(10)));

    assertThat(rttEstimates.spread())
        .contains(new RttEstimates.Spread(Duration.ofMillis(9), Duration.ofMillis(10)));
  }

  @Test
  void oneMemberAloneIsAtNoDistance() {
    assertThat(RttEstimates.between(Map.of("a", at(5)))).isEqualTo(RttEstimates.unknown());
    assertThat(RttEstimates.between(Map.of())).isEqualTo(RttEstimates.unknown());
  }

  @Test
  void aCoordinateOfOtherDimensionsIsLeftOut() {
    var flat = new RpcCoordinate(List.of(1.0), 0.1, 0, 0);

    var rttEstimates = RttEstimates.between(Map.of("a", at(0), "b", at(1), "odd", flat));

    assertThat(rttEstimates.medians()).containsOnlyKeys("a", "b");
  }

  @Test
  void ofAThousandMembersEachIsKnownAndTheSpreadIsNearTheTruth() {
    var places = new HashMap<String, RpcCoordinate>();
    for (int i = 0; i < 1000; i++) {
      places.put("m-%03d".formatted(i), at(i / 10.0));
    }

    var rttEstimates = RttEstimates.between(places);

    assertThat(rttEstimates.medians()).hasSize(1000);
    // For points spread evenly over 100 ms, half of the pairs are within 29.3 ms and 99% are within
    // 90 ms.
    var spread = rttEstimates.spread().orElseThrow();
    assertThat(spread.p50()).isBetween(Duration.ofMillis(25), Duration.ofMillis(34));
    assertThat(spread.p99()).isBetween(Duration.ofMillis(85), Duration.ofMillis(95));
  }

  private static RpcCoordinate at(double millis) {
    return new RpcCoordinate(List.of(millis / 1000, 0.0), 0.1, 0, 0);
  }
}
