package io.kserf.examples.quarkus;

import io.kserf.discovery.testing.RunTiming;
import io.kserf.node.Serf;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The application as a member of the cluster. */
class OwnMember {
  @Produces
  @Singleton
  Serf serf(@ConfigProperty(name = "quarkus.stork.web.service-discovery.seeds") String seed) {
    return Serf.create(
        RunTiming.member().name("client").bind("127.84.4.100:0").seeds(List.of(seed)));
  }

  void close(@Disposes Serf serf) {
    serf.close();
  }
}
