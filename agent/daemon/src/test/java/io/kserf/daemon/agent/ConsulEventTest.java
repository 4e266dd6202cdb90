package io.kserf.daemon.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.msgpack.MsgpackWriter;
import org.junit.jupiter.api.Test;

class ConsulEventTest {
  private static final String NAME = "consul:event:deploy";

  private static byte[] payload() {
    var out = new MsgpackWriter();
    out.mapHeader(5);
    out.field("ID").string("b3b0");
    out.field("n").string("deploy");
    out.field("p").string("v2");
    out.field("nf").string("^web");
    out.field("v").unsigned(1);
    return out.toByteArray();
  }

  @Test
  void theEventIsReadAsConsulWritesIt() {
    assertThat(ConsulEvent.of(NAME, payload()))
        .contains(new ConsulEvent("b3b0", "deploy", "v2", "^web", "", ""));
  }

  @Test
  void anotherEventIsNone() {
    assertThat(ConsulEvent.of("deploy", payload())).isEmpty();
    assertThat(ConsulEvent.of(NAME, new byte[] {(byte) 0x85, 1})).isEmpty();
    assertThat(ConsulEvent.of(NAME, new byte[0])).isEmpty();
  }
}
