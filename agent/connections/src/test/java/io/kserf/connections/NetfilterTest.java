package io.kserf.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.MissingPrerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link KernelScenario} against this machine's kernel, in a network namespace of its own. */
@Timeout(120)
@Tag("full")
class NetfilterTest {
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private String nft;
  private Process namespace;

  /**
   * A process keeps the namespace alive, so that it can be examined after the scenario has been
   * killed.
   */
  @BeforeEach
  void createNamespace() throws IOException {
    nft = FetchedBinary.NFT.orSkip().toString();
    namespace =
        new ProcessBuilder(
                "unshare",
                IS_ROOT ? "--net" : "-rn",
                "sh",
                "-c",
                "ip link set lo up && echo ready && exec cat")
            .start();
    if (!"ready".equals(namespace.inputReader().readLine())) {
      throw MissingPrerequisite.skipOrFail(
          "the tests with a firewall (they need root or unprivileged user namespaces)");
    }
  }

  @AfterEach
  void removeNamespace() {
    Optional.ofNullable(namespace).ifPresent(Process::destroy);
  }

  private Process start(List<String> command) throws IOException {
    var enter =
        Stream.concat(
            Stream.of("nsenter", "--target", Long.toString(namespace.pid()), "--net"),
            IS_ROOT ? Stream.<String>of() : Stream.of("--user", "--preserve-credentials"));
    return new ProcessBuilder(Stream.concat(enter, command.stream()).toList()).start();
  }

  private Process startScenario(String name, String... prefix) throws IOException {
    var java = ProcessHandle.current().info().command().orElseThrow();
    var command =
        Stream.of(
            java,
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            KernelScenario.class.getName(),
            nft,
            name);
    return start(Stream.concat(Stream.of(prefix), command).toList());
  }

  /** Returns the line that a scenario prints, or its errors if it ends without one. */
  private static String resultOf(Process scenario) throws IOException {
    var line = scenario.inputReader().readLine();
    return line != null ? line : scenario.errorReader().readAllAsString();
  }

  private List<String> tables() throws IOException {
    return start(List.of(nft, "list", "tables")).inputReader().lines().toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ipv4", "ipv6"})
  void connectionsInEveryStateAreResetAndTheRulesVanishWithTheProcess(String family)
      throws IOException, InterruptedException {
    if (family.equals("ipv6") && !Files.exists(Path.of("/proc/net/if_inet6"))) {
      throw MissingPrerequisite.skip("the tests with an IPv6 firewall (this kernel has no IPv6)");
    }
    var scenario = startScenario(family);
    try {
      assertThat(resultOf(scenario)).isEqualTo("passed");
      assertThat(tables()).contains("table inet kserf_test");
    } finally {
      scenario.destroyForcibly().waitFor();
    }
    assertThat(tables()).containsExactly("table inet proxy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"net_admin", "net_raw"})
  void theRehearsalNamesMissingCapabilities(String capability)
      throws IOException, InterruptedException {
    var scenario = startScenario("rehearse", "setpriv", "--bounding-set", "-" + capability);

    assertThat(resultOf(scenario)).contains("needs the capabilities NET_ADMIN and NET_RAW");
  }

  @Test
  void theRehearsalNamesCiliumAndAdvisesNoFlag() throws IOException, InterruptedException {
    start(List.of("ip", "link", "add", "cilium_host", "type", "veth", "peer", "name", "cilium_net"))
        .waitFor();

    assertThat(resultOf(startScenario("rehearse")))
        .contains("Cilium bypasses")
        .doesNotContain("--lb-sock");
  }
}
