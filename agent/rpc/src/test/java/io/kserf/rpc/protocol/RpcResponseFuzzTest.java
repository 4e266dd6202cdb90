package io.kserf.rpc.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes are read as the expected response, or cause a {@link MalformedRpcException}. */
class RpcResponseFuzzTest {
  private static final List<Function<MsgpackStruct, Object>> BODIES =
      List.of(
          ResponseBodies::joined,
          ResponseBodies::memberList,
          ResponseBodies::keys,
          ResponseBodies::stats,
          ResponseBodies::coordinate,
          ResponseBodies::logLine,
          ResponseBodies::record,
          ResponseBodies::answer);

  static Stream<byte[]> seeds() {
    return Transcript.all().stream().map(Transcript::toClient);
  }

  @MethodSource("seeds")
  @FuzzTest(maxDuration = "1m")
  void responses(byte[] bytes) throws IOException {
    var decoder = new MsgpackDecoder(new ByteArrayInputStream(bytes), RpcLimits.RESPONSE);
    try {
      while (decoder.hasNext()) {
        MsgpackStruct struct = MsgpackStruct.of(decoder.next(), "response");
        BODIES.forEach(body -> readOrMalformed(struct, body));
      }
    } catch (MalformedRpcException | EOFException e) {
      assertThat(e.getMessage()).isNotBlank();
    }
  }

  private static void readOrMalformed(MsgpackStruct struct, Function<MsgpackStruct, Object> body) {
    try {
      assertThat(body.apply(struct)).isNotNull();
    } catch (MalformedRpcException e) {
      assertThat(e.getMessage()).isNotBlank();
    }
  }
}
