package io.kserf.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.context.annotation.Bean;

class KserfDiscoveryTest {
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(KserfDiscoveryAutoConfiguration.class));

  private static Serf member(String address) {
    return Serf.create(
        SerfConfig.lan()
            .name("web1")
            .bind(address)
            .tags(Map.of("service", "web", "port", "8080", "zone", "a")));
  }

  @ParameterizedTest
  @CsvSource({"127.84.7.1:0, http://127.84.7.1:8080", "[::1]:0, http://[::1]:8080"})
  void theApplicationsOwnMemberFindsServices(String address, String uri) {
    application
        .withBean(Serf.class, () -> member(address))
        .run(
            context -> {
              var discovery = context.getBean(DiscoveryClient.class);
              assertThat(discovery.getServices()).containsExactly("web");
              assertThat(discovery.getInstances("mail")).isEmpty();
              assertThat(discovery.getInstances("web"))
                  .singleElement()
                  .satisfies(
                      instance -> {
                        assertThat(instance.getUri()).hasToString(uri);
                        assertThat(instance.getMetadata()).containsEntry("zone", "a");
                      });
              var reactive = context.getBean(ReactiveDiscoveryClient.class);
              assertThat(reactive.getServices().collectList().block()).containsExactly("web");
              assertThat(reactive.getInstances("web").collectList().block())
                  .isEqualTo(discovery.getInstances("web"));
            });
  }

  @Test
  void aSeedIsEnough() {
    try (var seed = member("127.84.7.4:0")) {
      application
          .withPropertyValues("kserf.discovery.seeds=" + seed.localMember().address())
          .run(
              context ->
                  assertThat(context.getBean(DiscoveryClient.class).getInstances("web"))
                      .hasSize(1));
    }
  }

  @Test
  void aServiceMayHaveOtherTagsAndAnotherPort() {
    application
        .withBean(Serf.class, () -> member("127.84.7.2:0"))
        .withPropertyValues(
            "kserf.discovery.services.zone-a.tags.zone=a",
            "kserf.discovery.services.zone-a.port=9000")
        .run(
            context -> {
              var discovery = context.getBean(DiscoveryClient.class);
              assertThat(discovery.getServices()).containsExactly("web", "zone-a");
              assertThat(discovery.getInstances("zone-a"))
                  .extracting(ServiceInstance::getPort)
                  .containsExactly(9000);
            });
  }

  @Test
  void springsOwnSuppliersAskTheDiscoveryClient() {
    application
        .withConfiguration(AutoConfigurations.of(LoadBalancerAutoConfiguration.class))
        .withBean(Serf.class, () -> member("127.84.7.3:0"))
        .withPropertyValues(
            "spring.cloud.loadbalancer.configurations=zone-preference",
            "spring.cloud.loadbalancer.cache.enabled=false",
            "spring.cloud.loadbalancer.zone=a")
        .run(
            context -> {
              var supplier =
                  context
                      .getBean(LoadBalancerClientFactory.class)
                      .getInstance("web", ServiceInstanceListSupplier.class);
              assertThat(supplier)
                  .extracting("delegate") // below the retries
                  .isInstanceOf(ZonePreferenceServiceInstanceListSupplier.class);
              assertThat(supplier.get().blockFirst()).hasSize(1);
            });
  }

  @LoadBalancerClient(name = "mail", configuration = Mail.class)
  static class OtherService {}

  static class Mail {
    @Bean
    ServiceInstanceListSupplier elsewhere() {
      return ServiceInstanceListSuppliers.from(
          "mail", new DefaultServiceInstance("mail1", "mail", "192.0.2.1", 25, false));
    }
  }

  @Test
  void aServiceMayBeElsewhere() {
    application
        .withConfiguration(AutoConfigurations.of(LoadBalancerAutoConfiguration.class))
        .withUserConfiguration(OtherService.class)
        .withBean(Serf.class, () -> member("127.84.7.5:0"))
        .run(
            context -> {
              var balancers = context.getBean(LoadBalancerClientFactory.class);
              assertThat(hosts(balancers, "mail")).containsExactly("192.0.2.1");
              assertThat(hosts(balancers, "web")).containsExactly("127.84.7.5");
            });
  }

  private static List<String> hosts(LoadBalancerClientFactory balancers, String service) {
    return balancers
        .getInstance(service, ServiceInstanceListSupplier.class)
        .get()
        .map(instances -> instances.stream().map(ServiceInstance::getHost).toList())
        .blockFirst();
  }

  @Test
  void withoutSeedsAndMemberTheErrorSaysWhatIsMissing() {
    application.run(
        context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessage(
                    "kserf.discovery.seeds is empty (set it, or define a bean of type io.kserf.node.Serf)"));
  }

  @Test
  void itIsOffWithDiscovery() {
    application
        .withPropertyValues("spring.cloud.discovery.enabled=false")
        .run(context -> assertThat(context).doesNotHaveBean(DiscoveryClient.class));
  }
}
