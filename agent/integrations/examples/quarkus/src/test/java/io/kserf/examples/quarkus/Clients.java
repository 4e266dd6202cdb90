package io.kserf.examples.quarkus;

import io.kserf.discovery.testing.Client;
import io.kserf.discovery.testing.RunTiming;
import io.quarkus.rest.client.reactive.QuarkusRestClientBuilder;
import io.smallrye.stork.Stork;
import jakarta.ws.rs.GET;
import java.net.URI;
import java.util.concurrent.TimeUnit;

/** Clients of one service that differ in how they discover and call it. */
final class Clients {
  private Clients() {}

  /** Without retries. */
  interface PlainWebService {
    @GET
    String get();
  }

  /** The example's client. */
  static Client retrying(WebService web) {
    return new Client("seeds, healthy-round-robin, @Retry", web::get, () -> servers("web"));
  }

  /** Creates a client for the Stork service with this name. */
  static Client plain(String name, String service) {
    PlainWebService web =
        QuarkusRestClientBuilder.newBuilder()
            .baseUri(URI.create("stork://" + service))
            .connectTimeout(RunTiming.callTimeout().toMillis(), TimeUnit.MILLISECONDS)
            .readTimeout(RunTiming.callTimeout().toMillis(), TimeUnit.MILLISECONDS)
            .build(PlainWebService.class);
    return new Client(name, web::get, () -> servers(service));
  }

  private static int servers(String service) {
    return Stork.getInstance().getService(service).getInstances().await().indefinitely().size();
  }
}
