package io.kserf.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.discovery.testing.RunTiming;
import io.kserf.discovery.testing.ServerFault;
import io.kserf.discovery.testing.WebServer;
import io.kserf.discovery.testing.WebServers;
import io.kserf.node.Serf;
import io.kserf.spectator.SpectatorConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ServiceDirectoryTest {
  private static final ServiceSelector WEB = ServiceSelector.named("web");
  private static final Duration SOON = Duration.ofMinutes(1);

  private static List<String> names(List<ServiceEndpoint> endpoints) {
    return endpoints.stream().map(ServiceEndpoint::member).sorted().toList();
  }

  @Test
  void aListenerGetsTheEndpointsAndEachChange() {
    List<List<String>> seen = new CopyOnWriteArrayList<>();
    try (var servers = new WebServers("127.84.1");
        var client = Serf.create(RunTiming.member().name("client").bind("127.84.1.9:0"));
        var directory = ServiceDirectory.of(client)) {
      directory.watch(ServiceSelector.named("web"), endpoints -> seen.add(names(endpoints)));
      client.addSeeds(List.of(servers.seed()));
      WebServer leaving = servers.start();
      await().atMost(SOON).until(() -> seen.getLast().size() == 3);

      leaving.undergo(ServerFault.LEFT);

      await().atMost(SOON).until(() -> seen.getLast().equals(List.of("web1", "web2")));
      assertThat(seen).startsWith(List.of());
      assertThat(directory.serviceNames()).containsExactly("web");
      client.close();
      assertThat(names(directory.find(WEB))).containsExactly("web1", "web2");
    }
  }

  @Test
  void aClusterThatStartsLaterIsFollowedFromOutside() {
    var log = new CopyOnWriteArrayList<String>();
    var config =
        SpectatorConfig.of(List.of("127.84.2.1:7946"))
            .withInterval(Duration.ofMillis(100))
            .withLog((level, message) -> log.add(level + " " + message.get()));
    try (var directory = ServiceDirectory.spectate(config)) {
      assertThat(directory.find(WEB)).isEmpty();
      await().atMost(SOON).until(() -> !log.isEmpty());
      assertThat(log).singleElement().asString().contains("no member has answered yet", "refused");

      try (var seed = Serf.create(RunTiming.member().name("seed").bind("127.84.2.1:7946"));
          var servers = new WebServers("127.84.3")) {
        seed.addSeeds(List.of(servers.seed()));

        await().atMost(SOON).until(() -> directory.find(WEB).size() == 2);
      }
    }
  }
}
