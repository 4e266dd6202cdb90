package io.kserf.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Limits the heap that an agent may use, to catch changes that store more data per member. The test
 * runs in its own JVM, so unrelated objects do not affect the results, which are repeatable to a
 * tenth of a byte.
 */
@Tag("full")
class AgentFootprintIT {
  private static final int MEMBERS = 10_000;
  private static AgentFootprint.Bytes bytes;

  @BeforeAll
  static void measure() {
    bytes = new AgentFootprint(3, MEMBERS).measure();
  }

  @Test
  void aMemberThatAnAgentKnowsTakesAtMost230BytesBeyondItsIdentity() {
    assertThat(bytes.worstPerMember()).isBetween(100.0, 230.0);
  }

  @Test
  void anAgentThatKnowsTenThousandMembersTakesAtMost7Megabytes() {
    assertThat(bytes.alone()).isBetween(1e6, 7e6);
  }

  /** The exception is a bounded number of addresses and names that are kept on purpose. */
  @Test
  void reapedMembersLeaveNothingBehind() {
    assertThat(bytes.reaped()).isLessThan(0.05 * bytes.alone());
  }

  @Test
  void aCoordinateTakesLittleMoreThanItsNumbers() {
    int numbers = 11 + 3;
    assertThat(bytes.coordinate()).isBetween(8.0 * numbers, 8.0 * numbers + 64);
  }
}
