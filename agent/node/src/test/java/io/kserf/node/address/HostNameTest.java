package io.kserf.node.address;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** {@code HostShapesIT} checks that the name does not have to resolve. */
class HostNameTest {
  @Test
  void theNameIsTheOneThatTheKernelReports() throws Exception {
    Process uname = new ProcessBuilder("uname", "-n").start();
    try (var output = uname.inputReader()) {
      assertThat(HostName.local()).contains(output.readLine());
    }
  }
}
