package io.kserf.examples.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.discovery.testing.ClientReport;
import io.kserf.discovery.testing.ClientRun;
import io.kserf.discovery.testing.ServerFault;
import io.kserf.discovery.testing.WebServers;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(ServersResource.class)
@Tag("full")
class WebServiceIT {
  WebServers servers;
  @RestClient WebService web;

  @Test
  void noCallFailsWhenAServerCrashes() throws InterruptedException {
    assertThat(ClientRun.during(ServerFault.KILLED, servers, List.of(Clients.retrying(web))))
        .allSatisfy(report -> assertThat(report.errors()).isEmpty());
  }

  @Test
  void noCallFailsWhenAServerLeavesEvenWithoutRetries() throws InterruptedException {
    List<ClientReport> reports =
        ClientRun.during(
            ServerFault.DRAINED,
            servers,
            List.of(Clients.plain("member, healthy-round-robin", "member")));

    assertThat(reports).allSatisfy(report -> assertThat(report.errors()).isEmpty());
  }
}
