package io.kserf.swim.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.kserf.swim.MalformedMessageException;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Compressed data is restored. Any other input inflates to no more than the limit. */
class LzwFuzzTest {
  private static final int LIMIT = 64 << 10;

  static Stream<byte[]> seeds() {
    return FuzzSeeds.compressed();
  }

  @MethodSource("seeds")
  @FuzzTest(maxDuration = "1m")
  void compressedData(byte[] bytes) {
    byte[] compressed = new Lzw.Compressor(12345).run(bytes);
    assertThat(new Lzw.Decompressor().run(compressed, 0, compressed.length, bytes.length))
        .isEqualTo(bytes);
    try {
      assertThat(new Lzw.Decompressor().run(bytes, 0, bytes.length, LIMIT))
          .hasSizeLessThanOrEqualTo(LIMIT);
    } catch (MalformedMessageException e) {
      assertThat(e.getMessage()).startsWith("compressed data ");
    }
  }
}
