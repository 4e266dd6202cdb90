package io.kserf.examples.quarkus;

import jakarta.ws.rs.GET;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/**
 * The service {@code web}. Each try goes to another server, so that no call fails while the cluster
 * has not noticed yet that one has crashed.
 */
@RegisterRestClient(configKey = "web")
public interface WebService {
  @GET
  @Retry(maxRetries = 3, delay = 0, jitter = 0)
  String get();
}
