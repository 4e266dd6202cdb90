package io.kserf.examples.spring;

import org.springframework.web.client.RestClient;

/** The service {@code web}: members with the tags {@code service=web} and {@code port=NUMBER}. */
final class WebServiceClient {
  private final RestClient client;

  /**
   * @param builder is load-balanced, so the host of a URL is the name of a service
   */
  WebServiceClient(RestClient.Builder builder) {
    client = builder.clone().baseUrl("http://web").build();
  }

  String get() {
    return String.valueOf(client.get().retrieve().body(String.class));
  }
}
