package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerNameTest {
  @Test
  void thePortMayBeLeftOut() {
    assertThat(PeerName.parse("web1")).isEqualTo(new PeerName("web1", 7946));
    assertThat(PeerName.parse("10.0.0.9:7000")).isEqualTo(new PeerName("10.0.0.9", 7000));
  }

  @Test
  void anAddressOfIpv6NeedsBracketsOnlyWithAPort() {
    assertThat(PeerName.parse("fd00::1")).isEqualTo(new PeerName("fd00::1", 7946));
    assertThat(PeerName.parse("[fd00::1]")).isEqualTo(new PeerName("fd00::1", 7946));
    assertThat(PeerName.parse("[fd00::1]:7000")).isEqualTo(new PeerName("fd00::1", 7000));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ":7946", "web1:", "web1:0", "web1:70000", "web1:x", "[]:7946"})
  void invalidPeersAreRefused(String text) {
    assertThatThrownBy(() -> PeerName.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("HOST[:PORT]");
  }
}
