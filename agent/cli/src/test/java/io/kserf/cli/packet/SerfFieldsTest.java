package io.kserf.cli.packet;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.wire.QueryMessage;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Fields that no capture of HashiCorp's clusters contains. */
class SerfFieldsTest {
  @Test
  void aQueryThatCarriesAUserEventSaysSo() {
    assertThat(describe(QueryMessage.ACK | QueryMessage.EVENT)).containsEntry("user_event", true);
    assertThat(describe(QueryMessage.ACK)).doesNotContainKey("user_event");
  }

  private static Map<String, @Nullable Object> describe(int flags) {
    return SerfFields.describe(
        new QueryMessage(1, 2, null, 0, "a", null, flags, 0, 1, "deploy", null).encode());
  }
}
