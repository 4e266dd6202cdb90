package io.kserf.examples.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.discovery.testing.Client;
import io.kserf.discovery.testing.ClientRun;
import io.kserf.discovery.testing.ServerFault;
import io.kserf.discovery.testing.WebServers;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class WebServiceClientIT {
  private static WebServers servers;
  private static TestApplication application;

  @BeforeAll
  static void start() {
    servers = new WebServers("127.84.5");
    application = TestApplication.withMember(servers.seed());
  }

  @AfterAll
  static void stop() {
    application.close();
    servers.close();
  }

  private static void assertNoCallFails(ServerFault fault, Client client)
      throws InterruptedException {
    assertThat(ClientRun.during(fault, servers, List.of(client)))
        .allSatisfy(report -> assertThat(report.errors()).isEmpty());
  }

  @Test
  void noCallFailsWhenAServerCrashes() throws InterruptedException {
    assertNoCallFails(ServerFault.KILLED, application.get());
  }

  @Test
  void noCallFailsWhenAServerLeavesEvenWithoutRetries() throws InterruptedException {
    assertNoCallFails(ServerFault.DRAINED, application.post());
  }
}
