package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.node.address.HostPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerNameTest {
  @Test
  void thePortMayBeLeftOut() {
    assertThat(DoctorCommand.parseAddress("web1")).isEqualTo(new HostPort("web1", 7946));
    assertThat(DoctorCommand.parseAddress("10.0.0.9:7000"))
        .isEqualTo(new HostPort("10.0.0.9", 7000));
  }

  @Test
  void anAddressOfIpv6NeedsBracketsOnlyWithAPort() {
    assertThat(DoctorCommand.parseAddress("fd00::1")).isEqualTo(new HostPort("fd00::1", 7946));
    assertThat(DoctorCommand.parseAddress("[fd00::1]")).isEqualTo(new HostPort("fd00::1", 7946));
    assertThat(DoctorCommand.parseAddress("[fd00::1]:7000"))
        .isEqualTo(new HostPort("fd00::1", 7000));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ":7946", "web1:", "web1:0", "web1:70000", "web1:x", "[]:7946"})
  void invalidPeersAreRefused(String text) {
    assertThatThrownBy(() -> DoctorCommand.parseAddress(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("HOST[:PORT]");
  }
}
