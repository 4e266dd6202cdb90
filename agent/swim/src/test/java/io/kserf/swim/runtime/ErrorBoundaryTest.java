package io.kserf.swim.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.ManualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ErrorBoundaryTest {
  private final List<String> lines = new ArrayList<>();
  private final AtomicInteger errors = new AtomicInteger();
  private final ErrorBoundary errorBoundary =
      new ErrorBoundary(
          "kserf",
          (level, message) -> lines.add(level + " " + message.get()),
          new ManualTime()::nowNanos,
          errors::incrementAndGet);

  @Test
  void aFailureIsOneLineThatSaysWhatAndWhere() {
    errorBoundary.run(
        "a packet from 10.0.0.1:7946",
        () -> {
          throw new IllegalStateException("broken");
        });

    assertThat(errors).hasValue(1);
    assertThat(lines)
        .singleElement()
        .asString()
        .matches(
            "ERR kserf: internal error while handling a packet from 10\\.0\\.0\\.1:7946:"
                + " java\\.lang\\.IllegalStateException: broken at"
                + " io\\.kserf\\.swim\\.runtime\\.ErrorBoundaryTest\\..* \\(please report it\\)");
  }

  @Test
  void theDescriptionOfASuccessfulTaskIsNotCreated() {
    var done = new AtomicBoolean();

    errorBoundary.run(
        () -> {
          throw new AssertionError("the description is not needed");
        },
        () -> done.set(true));

    assertThat(done).isTrue();
    assertThat(lines).isEmpty();
  }

  @Test
  void aFloodOfFailuresIsLoggedAsOneLine() {
    for (int i = 0; i < 10_000; i++) {
      errorBoundary.run(
          "a packet",
          () -> {
            throw new IllegalStateException("broken");
          });
    }

    assertThat(errors).hasValue(10_000);
    assertThat(lines).hasSize(1);
  }
}
