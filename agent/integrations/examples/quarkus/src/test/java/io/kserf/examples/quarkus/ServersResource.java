package io.kserf.examples.quarkus;

import io.kserf.discovery.testing.RunTiming;
import io.kserf.discovery.testing.WebServers;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

/** The servers that the application calls. */
public class ServersResource implements QuarkusTestResourceLifecycleManager {
  private WebServers servers;

  @Override
  public Map<String, String> start() {
    servers = new WebServers("127.84.4");
    return Map.of(
        "quarkus.log.level", "ERROR",
        "quarkus.rest-client.web.read-timeout", String.valueOf(RunTiming.callTimeout().toMillis()),
        "quarkus.stork.web.service-discovery.seeds", servers.seed(),
        "quarkus.stork.web.service-discovery.interval", RunTiming.interval().toMillis() / 1e3 + "s",
        // The same service, without seeds: found by the application's own member.
        "quarkus.stork.member.service-discovery.type", "kserf",
        "quarkus.stork.member.service-discovery.tags", "service=web",
        "quarkus.stork.member.load-balancer.type", "healthy-round-robin",
        "quarkus.stork.turns.service-discovery.type", "kserf",
        "quarkus.stork.turns.service-discovery.tags", "service=web");
  }

  @Override
  public void inject(TestInjector injector) {
    injector.injectIntoFields(servers, field -> field.getType().equals(WebServers.class));
  }

  @Override
  public void stop() {
    servers.close();
  }
}
