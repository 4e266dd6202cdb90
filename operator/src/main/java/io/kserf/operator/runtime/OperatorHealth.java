package io.kserf.operator.runtime;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Set;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * The health checks. The operator is alive whenever it responds, because an unreachable API server
 * is no reason to restart it. It is started once its watches run, and ready while it also reaches
 * the API server, whether it is the leader or a standby.
 */
final class OperatorHealth {
  @Produces
  @Singleton
  @org.eclipse.microprofile.health.Startup
  HealthCheck started(Startup startup) {
    return () -> HealthCheckResponse.named("started").status(startup.isStarted()).build();
  }

  @Produces
  @Singleton
  @Readiness
  HealthCheck watching(
      Startup startup, Controllers controllers, KubernetesClient client, Leadership leadership) {
    return () -> {
      var response =
          HealthCheckResponse.named("watching")
              .status(startup.isStarted())
              .withData("leads", leadership.leads());
      var brokenWatches = startup.isStarted() ? controllers.brokenWatches() : Set.<String>of();
      if (!brokenWatches.isEmpty()) {
        response = response.down().withData("brokenWatches", String.join(", ", brokenWatches));
      }
      try {
        // This request shows the cause, which the watches do not report.
        client.raw("/version");
      } catch (KubernetesClientException e) {
        response = response.down().withData("apiServer", ApiServerErrors.of(e));
      }
      return response.build();
    };
  }
}
