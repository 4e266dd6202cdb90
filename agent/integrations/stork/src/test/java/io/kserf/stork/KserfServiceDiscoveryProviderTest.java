package io.kserf.stork;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.smallrye.stork.api.ServiceDiscovery;
import io.smallrye.stork.api.ServiceInstance;
import io.smallrye.stork.integration.DefaultStorkInfrastructure;
import io.smallrye.stork.spi.config.SimpleServiceConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KserfServiceDiscoveryProviderTest {
  private static final String KEY = "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=";

  private final KserfServiceDiscoveryProvider provider = new KserfServiceDiscoveryProvider();
  private Serf member;

  @BeforeEach
  void start() {
    member =
        Serf.create(
            SerfConfig.lan()
                .name("web1")
                .bind("127.84.6.1:0")
                .label("east")
                .encryptKey(KEY)
                .tags(Map.of("service", "web", "port", "8080", "admin", "8081")));
  }

  @AfterEach
  void stop() {
    provider.close();
    member.close();
  }

  private KserfConfiguration seeds() {
    return new KserfConfiguration()
        .withSeeds(" 127.84.6.9, " + member.localMember().address())
        .withKeys(KEY)
        .withLabel("east");
  }

  private List<ServiceInstance> find(KserfConfiguration config) {
    ServiceDiscovery discovery =
        provider.createServiceDiscovery(
            config,
            "web",
            new SimpleServiceConfig.Builder().setServiceName("web").build(),
            new DefaultStorkInfrastructure());
    return discovery.getServiceInstances().await().indefinitely();
  }

  @Test
  void membersThatHaveTheNameOfTheServiceAreFound() {
    assertThat(find(seeds()))
        .singleElement()
        .satisfies(
            instance -> {
              assertThat(instance.getHost()).isEqualTo("127.84.6.1");
              assertThat(instance.getPort()).isEqualTo(8080);
              assertThat(instance.getLabels()).containsEntry("admin", "8081");
            });
  }

  @Test
  void tagsAndPortMayBeOthers() {
    assertThat(find(seeds().withTags("service=web, admin=8081").withPort("admin")))
        .extracting(ServiceInstance::getPort)
        .containsExactly(8081);
    assertThat(find(seeds().withPort("9000")))
        .extracting(ServiceInstance::getPort)
        .containsExactly(9000);
    assertThat(find(seeds().withTags("service=mail"))).isEmpty();
  }

  @Test
  void withoutSeedsAndMemberTheErrorSaysWhatIsMissing() {
    assertThatThrownBy(() -> find(new KserfConfiguration()))
        .hasMessage(
            "service web has no seeds (set them, or produce a bean of type io.kserf.node.Serf)");
  }
}
