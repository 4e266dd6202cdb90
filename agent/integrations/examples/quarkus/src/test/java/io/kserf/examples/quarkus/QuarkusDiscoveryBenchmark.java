package io.kserf.examples.quarkus;

import io.kserf.discovery.testing.ClientRun;
import io.kserf.discovery.testing.ServerFault;
import io.kserf.discovery.testing.WebServers;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Prints the impact of a fault on clients with different settings. */
@QuarkusTest
@QuarkusTestResource(ServersResource.class)
class QuarkusDiscoveryBenchmark {
  WebServers servers;
  @RestClient WebService web;

  @ParameterizedTest
  @EnumSource
  void clients(ServerFault fault) throws InterruptedException {
    ClientRun.during(
            fault,
            servers,
            List.of(
                Clients.plain("member, round-robin", "turns"),
                Clients.plain("member, healthy-round-robin", "member"),
                Clients.plain("seeds, healthy-round-robin", "web"),
                Clients.retrying(web)))
        .forEach(System.out::println);
  }
}
