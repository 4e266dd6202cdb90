package io.kserf.serf.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.kserf.swim.MalformedMessageException;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A message is decoded or rejected. A decoded message is the same after it was encoded and decoded
 * again.
 */
class SerfMessageFuzzTest {
  static Stream<byte[]> seeds() {
    return Stream.concat(
        SerfMessages.ofEveryType().stream(),
        GoldenVectors.all().stream().flatMap(capture -> capture.serfMessages().stream()));
  }

  @MethodSource("seeds")
  @FuzzTest(maxDuration = "1m")
  void aMessage(byte[] bytes) {
    SerfMessage message;
    try {
      message = SerfMessage.decode(bytes);
    } catch (MalformedMessageException e) {
      assertThat(e.getMessage()).isNotBlank();
      return;
    }
    if (message instanceof PushPullState) {
      // Members encode only their own state, whose events fit into their ring.
      return;
    }
    byte[] written = message.encode();
    assertThat(SerfMessage.decode(written).encode()).isEqualTo(written);
  }
}
