package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.e2e.RequestLog.Losses;
import io.kserf.e2e.RequestLog.Request;
import io.kserf.e2e.Scoreboard.Cell;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScoreboardTest {
  private static Cell failed(List<Integer> alone, List<Integer> withKserf) {
    return new Cell(NodeFault.FLAPPING, Workload.SINGLE, runs(alone), runs(withKserf));
  }

  private static List<Losses> runs(List<Integer> failed) {
    return failed.stream().map(count -> new Losses(600, count, 0, 0, 0)).toList();
  }

  @Test
  void kserfIsWorseOnlyBeyondChanceAndBeyondTheSpreadOfTheRuns() {
    assertThat(failed(List.of(0, 0, 0), List.of(43, 40, 5)).isWorse()).isTrue();
    assertThat(failed(List.of(0), List.of(43)))
        .matches(Cell::needsAnotherRun)
        .returns(false, Cell::isWorse);
    assertThat(failed(List.of(40), List.of(50)).looksWorse()).isFalse();
    assertThat(failed(List.of(10, 20, 90), List.of(70, 80, 85)))
        .matches(Cell::looksWorse)
        .returns(false, Cell::isWorse);
  }

  @Test
  void lostWritesCountAsHarm() {
    var lost = Collections.nCopies(3, new Losses(600, 0, 0, 0, 30));

    assertThat(new Cell(NodeFault.PAUSE, Workload.DATABASE, runs(List.of(0, 0, 0)), lost).isWorse())
        .isTrue();
  }

  @Test
  void theLongestGapLiesBetweenTwoAnswersOrAtAnEndOfTheRun() {
    var requests =
        List.of(
            new Request(0, 2500, true, 0),
            new Request(100, 200, true, 0),
            new Request(200, 10_200, false, 0));

    assertThat(Losses.of(requests, Instant.EPOCH, Instant.ofEpochSecond(3), 0))
        .isEqualTo(new Losses(3, 1, 1, 2.3, 0));
    assertThat(Losses.of(requests, Instant.EPOCH, Instant.ofEpochSecond(9), 0).longestGap())
        .isEqualTo(6.5);
  }
}
