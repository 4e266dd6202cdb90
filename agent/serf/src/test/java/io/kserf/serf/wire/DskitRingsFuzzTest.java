package io.kserf.serf.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** The rings of Loki, Mimir and Tempo. */
class DskitRingsFuzzTest {
  /** Of three instances, as a member of dskit has sent it. */
  private static final byte[] STATE =
      HexFormat.of()
          .parseHex(
              "000000600a0472696e67124e8a01780a2c0a026e3212260a0e3132372e392e392e323a3930393510decb"
                  + "b5d906400506104a026e3250050a052e00332e2e0000334e2e0000331d2e00312e2e0000314e2e"
                  + "00183150decbb5d9061a0872696e6744657363");

  static Stream<byte[]> seeds() {
    return Stream.of(STATE);
  }

  @Test
  void instancesAreReadWithTheirAddresses() {
    assertThat(DskitRings.activeInstances(STATE))
        .isEqualTo(
            Map.of(
                "n1 in ring", Address.parse("127.9.9.1:9095"),
                "n2 in ring", Address.parse("127.9.9.2:9095"),
                "n3 in ring", Address.parse("127.9.9.3:9095")));
  }

  @MethodSource("seeds")
  @FuzzTest(maxDuration = "1m")
  void aState(byte[] bytes) {
    try {
      assertThat(DskitRings.activeInstances(bytes)).isNotNull();
    } catch (MalformedMessageException e) {
      assertThat(e.getMessage()).isNotBlank();
    }
  }
}
