package io.kserf.examples;

import static io.kserf.examples.ExampleCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.node.Serf;
import io.kserf.swim.SwimConfig.Profile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each example starts from its command line, and joins the given cluster. */
@Tag("full")
class ProgramsTest {
  @RegisterExtension final ExampleCluster cluster = new ExampleCluster("127.83.7");
  @TempDir Path directory;

  /** An example's {@code main}. */
  private interface Program {
    void main(String[] args) throws Exception;
  }

  static Stream<Arguments> programs() {
    return Stream.of(
        program("ServiceDiscovery", ServiceDiscovery::main),
        program("FailureHandler", FailureHandler::main),
        program("ConfigReceiver", ConfigReceiver::main),
        program("ConfigSender", ConfigSender::main),
        program("Leader", Leader::main),
        program("LoadBalancerPool", LoadBalancerPool::main),
        program("DrainingServer", DrainingServer::main));
  }

  private static Arguments program(String name, Program main) {
    return Arguments.of(name, main);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("programs")
  void joinsAndEndsWhenItIsInterrupted(String name, Program main) throws Exception {
    // The programs try to join only once, and the local profile gives a join only one second.
    Serf seed = cluster.start("seed", config -> config.profile(Profile.LAN));
    String argument = directory.resolve("file").toString();
    String[] args = {name, "127.83.7.100:0", cluster.seed(), argument};
    Thread running =
        Thread.startVirtualThread(
            () -> {
              try {
                main.main(args);
              } catch (Exception e) {
                // The interrupt is expected.
              }
            });

    soon(
        () ->
            assertThat(seed.members())
                .anyMatch(member -> member.name().equals(name) && isOf(member.address().ipText())));
    running.interrupt();
    assertThat(running.join(Duration.ofMinutes(1))).isTrue();
  }

  private static boolean isOf(String address) {
    return address.equals("127.83.7.100");
  }
}
