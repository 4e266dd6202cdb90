package io.kserf.examples.quarkus;

import jakarta.ws.rs.GET;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/**
 * A client for the service {@code web}. Each retry goes to another server, so calls succeed even
 * before the cluster has detected a crash.
 */
@RegisterRestClient(configKey = "web")
public interface WebService {
  @GET
  @Retry(maxRetries = 3, delay = 0, jitter = 0)
  String get();
}
