package io.kserf.examples.spring;

import io.kserf.discovery.testing.ClientRun;
import io.kserf.discovery.testing.ServerFault;
import io.kserf.discovery.testing.WebServers;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Prints the impact of a fault on clients with different settings. */
class SpringDiscoveryBenchmark {
  @ParameterizedTest
  @EnumSource
  void clients(ServerFault fault) throws InterruptedException {
    try (var servers = new WebServers("127.84.5");
        var member = TestApplication.withMember(servers.seed());
        var outside = TestApplication.withSeeds(servers.seed());
        var repeating = TestApplication.repeatingAll(servers.seed())) {
      ClientRun.during(
              fault,
              servers,
              List.of(member.post(), outside.post(), outside.get(), repeating.post()))
          .forEach(System.out::println);
    }
  }
}
