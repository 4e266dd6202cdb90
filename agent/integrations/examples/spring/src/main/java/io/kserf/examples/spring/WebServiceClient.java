package io.kserf.examples.spring;

import org.springframework.web.client.RestClient;

/** Calls the members that have the tags {@code service=web} and {@code port=NUMBER}. */
final class WebServiceClient {
  private final RestClient client;

  /** The builder is load-balanced, so the host in a URL is the name of a service. */
  WebServiceClient(RestClient.Builder builder) {
    client = builder.clone().baseUrl("http://web").build();
  }

  String get() {
    return String.valueOf(client.get().retrieve().body(String.class));
  }
}
