package io.kserf.examples.spring;

import io.kserf.discovery.testing.Client;
import io.kserf.discovery.testing.RunTiming;
import io.kserf.node.Serf;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.client.RestClient;

/** The example application, with additional clients. */
final class TestApplication implements AutoCloseable {
  private final String name;
  private final ConfigurableApplicationContext context;

  private TestApplication(String name, Class<?> source, String... settings) {
    this.name = name;
    Stream<String> common =
        Stream.of(
            "logging.level.root=ERROR",
            "spring.main.banner-mode=off",
            "spring.http.clients.read-timeout=" + RunTiming.callTimeout(),
            "kserf.discovery.interval=" + RunTiming.interval());
    context =
        SpringApplication.run(
            source,
            Stream.concat(common, Stream.of(settings)).map("--"::concat).toArray(String[]::new));
  }

  /** Follows the cluster of a seed. */
  static TestApplication withSeeds(String seed) {
    return new TestApplication(
        "seeds", KeepCallingWithSpring.class, "kserf.discovery.seeds=" + seed);
  }

  /** Follows the cluster of a seed, and retries all requests. */
  static TestApplication repeatingAll(String seed) {
    return new TestApplication(
        "seeds, retry-on-all-operations",
        KeepCallingWithSpring.class,
        "kserf.discovery.seeds=" + seed,
        "spring.cloud.loadbalancer.retry.retry-on-all-operations=true");
  }

  /** Joins the cluster as a member. */
  static TestApplication withMember(String seed) {
    return new TestApplication("member", OwnMember.class, "kserf.discovery.seeds=", "seed=" + seed);
  }

  @Import(KeepCallingWithSpring.class)
  static class OwnMember {
    @Bean
    Serf serf(@Value("${seed}") String seed) {
      return Serf.create(
          RunTiming.member().name("client").bind("127.84.5.100:0").seeds(List.of(seed)));
    }
  }

  /** The example's client. */
  Client get() {
    return client("GET", context.getBean(WebServiceClient.class)::get);
  }

  /** Sends requests that are not retried by default. */
  Client post() {
    RestClient web =
        context.getBean(RestClient.Builder.class).clone().baseUrl("http://web").build();
    return client("POST", () -> web.post().retrieve().body(String.class));
  }

  private Client client(String method, Callable<?> call) {
    var discovery = context.getBean(DiscoveryClient.class);
    return new Client(name + ", " + method, call, () -> discovery.getInstances("web").size());
  }

  @Override
  public void close() {
    context.close();
  }
}
