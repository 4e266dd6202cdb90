package io.kserf.swim.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kserf.swim.Instance;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Vectors;
import io.kserf.swim.wire.PortState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SuspicionTimeoutTest {
  private static final SwimConfig LAN =
      SwimConfig.of(SwimConfig.Profile.LAN, "self", Instance.address(1));
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;

  static List<JsonNode> computed() {
    return Vectors.list("computed", "suspicion_remaining");
  }

  @ParameterizedTest
  @MethodSource("computed")
  void theTimeLeftIsWhatMemberlistComputes(JsonNode vector) {
    long total =
        SuspicionTimeout.timeoutNanos(
            vector.path("confirmations").intValue(),
            vector.path("k").intValue(),
            vector.path("min_ms").longValue() * MILLI,
            vector.path("max_ms").longValue() * MILLI);

    assertThat(total / MILLI - vector.path("elapsed_ms").longValue())
        .isEqualTo(vector.path("remaining_ms").longValue());
  }

  static List<JsonNode> scaling() {
    return Vectors.list("computed", "scaling");
  }

  @ParameterizedTest
  @MethodSource("scaling")
  void theShortestTimeoutIsWhatMemberlistComputes(JsonNode vector) {
    int nodes = vector.path("nodes").intValue();

    assertThat(SuspicionTimeout.minNanos(3, nodes, 1_000 * MILLI))
        .isEqualTo(vector.path("suspicion_min_ms_mult3_interval1s").longValue() * MILLI);
    assertThat(SuspicionTimeout.minNanos(4, nodes, 1_000 * MILLI))
        .isEqualTo(vector.path("suspicion_min_ms_mult4_interval1s").longValue() * MILLI);
    assertThat(SuspicionTimeout.minNanos(6, nodes, 5_000 * MILLI))
        .isEqualTo(vector.path("suspicion_min_ms_mult6_interval5s").longValue() * MILLI);
  }

  @ParameterizedTest
  @CsvSource({"3, 0", "4, 2", "5, 2", "100, 2"})
  void confirmationsAreExpectedOnlyIfEnoughOthersCanGiveThem(int members, int expected) {
    assertThat(SuspicionTimeout.expectedConfirmations(4, members)).isEqualTo(expected);
  }

  @Test
  void noConfirmationIsExpectedWithASmallMultiplier() {
    assertThat(SuspicionTimeout.expectedConfirmations(1, 100)).isZero();
  }

  @Test
  void aSuspicionStartsWithTheLongestTimeout() {
    assertThat(suspicion(3).remainingNanos(0)).isEqualTo(24 * SECOND);
  }

  @Test
  void withoutExpectedConfirmationsItStartsWithTheShortest() {
    assertThat(suspicion(0).remainingNanos(0)).isEqualTo(4 * SECOND);
  }

  @Test
  void eachNewAccuserShortensTheTimeout() {
    var suspicion = suspicion(2);
    assertThat(suspicion.confirm("b", PortState.UNKNOWN)).isTrue();
    assertThat(suspicion.remainingNanos(SECOND)).isBetween(10 * SECOND, 11 * SECOND);
    assertThat(suspicion.confirm("c", PortState.UNKNOWN)).isTrue();
    assertThat(suspicion.remainingNanos(SECOND)).isEqualTo(3 * SECOND);
    assertThat(suspicion.lacksConfirmations()).isFalse();
  }

  @Test
  void theFirstAccuserIsNoConfirmation() {
    var suspicion = suspicion(2);
    assertThat(suspicion.confirm("a", PortState.UNKNOWN)).isFalse();
    assertThat(suspicion.confirmations()).isZero();
  }

  @Test
  void anAccuserCountsOnce() {
    var suspicion = suspicion(2);
    suspicion.confirm("b", PortState.UNKNOWN);
    assertThat(suspicion.confirm("b", PortState.UNKNOWN)).isFalse();
  }

  @Test
  void noMoreConfirmationsCountThanAreExpected() {
    var suspicion = suspicion(1);
    suspicion.confirm("b", PortState.UNKNOWN);
    assertThat(suspicion.confirm("c", PortState.UNKNOWN)).isFalse();
    assertThat(suspicion.confirmations()).isEqualTo(1);
  }

  @Test
  void aTimeoutThatHasPassedLeavesNothing() {
    assertThat(suspicion(2).remainingNanos(100 * SECOND)).isZero();
  }

  @Test
  void aClosedPortHalvesIt() {
    SuspicionTimeout suspicion = suspicion(0);
    assertThat(suspicion.confirm("a", PortState.CLOSED)).isTrue();
    assertThat(suspicion.confirm("a", PortState.CLOSED)).isFalse();
    assertThat(suspicion.remainingNanos(0)).isEqualTo(2 * SECOND);
  }

  @Test
  void anOpenPortMakesItThreeTimesAsLong() {
    SuspicionTimeout suspicion = suspicion(0);
    assertThat(suspicion.confirm("b", PortState.OPEN)).isTrue();
    assertThat(suspicion.remainingNanos(0)).isEqualTo(12 * SECOND);
    suspicion.confirm("b", PortState.CLOSED);
    assertThat(suspicion.remainingNanos(0)).isEqualTo(2 * SECOND);
  }

  @Test
  void anOpenPortCountsMoreThanOneThatIsClosedForAnother() {
    SuspicionTimeout suspicion = suspicion(0);
    suspicion.confirm("b", PortState.OPEN);
    suspicion.confirm("c", PortState.CLOSED);
    assertThat(suspicion.remainingNanos(0)).isEqualTo(12 * SECOND);
  }

  @Test
  void whatAMemberFoundBeforeIsNoNews() {
    SuspicionTimeout suspicion = suspicion(0);
    assertThat(suspicion.confirm("b", PortState.OPEN)).isTrue();
    assertThat(suspicion.confirm("b", PortState.CLOSED)).isTrue();
    assertThat(suspicion.confirm("b", PortState.OPEN)).isFalse();
    assertThat(suspicion.confirm("b", PortState.SILENT)).isTrue();
    assertThat(suspicion.confirm("b", PortState.CLOSED)).isFalse();
  }

  @Test
  void aSingleSilentPortChangesNothing() {
    SuspicionTimeout suspicion = suspicion(0);
    assertThat(suspicion.confirm("b", PortState.SILENT)).isTrue();
    assertThat(suspicion.remainingNanos(0)).isEqualTo(4 * SECOND);
  }

  @Test
  void thePortIsWhatTheMemberThatSawMostFound() {
    SuspicionTimeout suspicion = suspicion(0);
    assertThat(suspicion.port()).isEqualTo(PortState.UNKNOWN);
    suspicion.confirm("b", PortState.SILENT);
    assertThat(suspicion.port()).isEqualTo(PortState.SILENT);
    suspicion.confirm("c", PortState.CLOSED);
    assertThat(suspicion.port()).isEqualTo(PortState.CLOSED);
    suspicion.confirm("d", PortState.OPEN);
    assertThat(suspicion.port()).isEqualTo(PortState.OPEN);
  }

  /** The process hung first, and then its machine lost its power. */
  @Test
  void aPortThatWasOpenBeforeItBecameSilentIsNotItsCause() {
    SuspicionTimeout suspicion = suspicion(0);
    suspicion.confirm("b", PortState.OPEN);
    suspicion.confirm("c", PortState.SILENT);
    suspicion.confirm("d", PortState.SILENT);
    suspicion.confirm("e", PortState.SILENT);
    assertThat(suspicion.port()).isEqualTo(PortState.SILENT);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 50, 10_000})
  void threeSilentPortsMakeItUnreachableAndLeaveTheFailureTimeoutAtAnySize(int members) {
    SuspicionTimeout suspicion = silentFor(members, LAN, "a", "b");
    assertThat(suspicion.isUnreachable()).isFalse();

    suspicion.confirm("c", PortState.SILENT);

    assertThat(suspicion.isUnreachable()).isTrue();
    assertThat(suspicion.remainingNanos(0)).as("after a probe of 1 s").isEqualTo(4 * SECOND);
  }

  @Test
  void aLateAnswerOutweighsSilentPorts() {
    SuspicionTimeout suspicion = silentFor(5, LAN, "a", "b", "c");

    assertThat(suspicion.confirm("d", PortState.LATE)).isTrue();
    assertThat(suspicion.confirm("e", PortState.LATE)).isFalse();

    assertThat(suspicion.isUnreachable()).isFalse();
    assertThat(suspicion.remainingNanos(0)).isEqualTo(12 * SECOND);
  }

  @Test
  void neitherConfirmationsNorAnOpenPortEndItBeforeTheFailureTimeout() {
    SuspicionTimeout suspicion = silentFor(5, LAN.withFailureTimeout(Duration.ofSeconds(61)));
    suspicion.confirm("b", PortState.UNKNOWN);
    suspicion.confirm("c", PortState.UNKNOWN);
    assertThat(suspicion.remainingNanos(0)).isEqualTo(60 * SECOND);

    suspicion.confirm("d", PortState.OPEN);
    assertThat(suspicion.remainingNanos(0)).isEqualTo(60 * SECOND);
  }

  @Test
  void inAClusterOfThreeASingleAccuserWaitsTwiceAsLong() {
    SuspicionTimeout suspicion = silentFor(3, LAN);
    assertThat(suspicion.remainingNanos(0)).isEqualTo(8 * SECOND);

    assertThat(suspicion.confirm("b", PortState.UNKNOWN)).isTrue();
    assertThat(suspicion.remainingNanos(0)).isEqualTo(4 * SECOND);
  }

  private static SuspicionTimeout silentFor(int members, SwimConfig config, String... accusers) {
    var suspicion = SuspicionTimeout.of("a", members, members, config, 0);
    List.of(accusers).forEach(accuser -> suspicion.confirm(accuser, PortState.SILENT));
    return suspicion;
  }

  private static SuspicionTimeout suspicion(int expected) {
    return new SuspicionTimeout("a", 9, expected, 4 * SECOND, 24 * SECOND, 0, 0);
  }
}
