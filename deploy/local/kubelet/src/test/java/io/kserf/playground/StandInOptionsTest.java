package io.kserf.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.playground.StandInOptions.StandInNode;
import org.junit.jupiter.api.Test;

class StandInOptionsTest {
  @Test
  void eachNodeGetsAnAddressForItsPods() {
    var options =
        StandInOptions.parse(
            "k", "s", "a", "127.0.10", "a=127.0.10.1", "b=127.0.10.2", "c=fd00:10::3");

    assertThat(options.nodes())
        .containsExactly(
            new StandInNode("a", "127.0.10.1", "192.0.2.1"),
            new StandInNode("b", "127.0.10.2", "192.0.2.2"),
            new StandInNode("c", "fd00:10::3", "2001:db8::3"));
  }

  @Test
  void podsGetOnlyLoopbackAddresses() {
    assertThatThrownBy(() -> StandInOptions.parse("k", "s", "a", "192.0.2", "a=127.0.10.1"))
        .hasMessageContaining("127.X.Y");
  }

  @Test
  void missingArgumentsAreReportedWithTheUsage() {
    assertThatThrownBy(() -> StandInOptions.parse("k", "s")).hasMessageContaining("usage");
  }
}
