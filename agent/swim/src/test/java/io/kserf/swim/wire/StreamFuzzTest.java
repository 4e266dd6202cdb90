package io.kserf.swim.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.provider.MethodSource;

/** The decoder finds the end of a message wherever the socket splits the stream, or rejects it. */
class StreamFuzzTest {
  static Stream<byte[]> seeds() {
    return FuzzSeeds.streams();
  }

  @MethodSource("seeds")
  @FuzzTest(maxDuration = "1m")
  void aStream(byte[] bytes) {
    for (StreamRole writer : StreamRole.values()) {
      byte[] whole = framed(writer, bytes);
      assertThat(framed(writer, FuzzSeeds.halves(bytes).toArray(byte[][]::new))).isEqualTo(whole);
      Message fromFrame = whole == null ? null : open(writer, whole);
      Message fromAll = open(writer, bytes);
      // A count that is too high for the bytes in the frame may fit with the bytes after it.
      if (fromFrame != null) {
        assertThat(fromAll).usingRecursiveComparison().isEqualTo(fromFrame);
      }
    }
  }

  /** The message as the frame delimits it; null if it is incomplete or refused. */
  private static byte @Nullable [] framed(StreamRole writer, byte[]... pieces) {
    var frame = new StreamFrameDecoder(writer);
    try {
      for (byte[] piece : pieces) {
        frame.offer(piece);
      }
    } catch (MalformedMessageException e) {
      assertThat(e.getMessage()).isNotBlank();
      return null;
    }
    return frame.isComplete() ? frame.bytes() : null;
  }

  private static @Nullable Message open(StreamRole writer, byte[] bytes) {
    try {
      return new StreamCodec("", true, Keyring.disabled(), new Random(1)).decode(bytes, writer);
    } catch (MalformedMessageException e) {
      assertThat(e.getMessage()).isNotBlank();
      return null;
    }
  }
}
