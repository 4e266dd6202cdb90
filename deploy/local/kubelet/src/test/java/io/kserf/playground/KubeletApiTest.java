package io.kserf.playground;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KubeletApiTest {
  @Test
  void theTailOfALogHasAtMostTheRequestedLines() {
    assertThat(tail("a\nb\nc\n", 2)).isEqualTo("b\nc\n");
    assertThat(tail("a\nunfinished", 1)).isEqualTo("unfinished");
    assertThat(tail("a\n", 5)).isEqualTo("a\n");
    assertThat(tail("a\n", 0)).isEmpty();
    assertThat(tail("", 1)).isEmpty();
  }

  private static String tail(String log, int lines) {
    return log.substring(KubeletApi.startOfTail(log.getBytes(UTF_8), lines));
  }
}
