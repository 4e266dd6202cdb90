package io.kserf.stork;

import io.kserf.discovery.ServiceDirectory;
import io.kserf.discovery.ServiceSelector;
import io.kserf.node.Serf;
import io.kserf.spectator.SpectatorConfig;
import io.smallrye.mutiny.Uni;
import io.smallrye.stork.api.ServiceDiscovery;
import io.smallrye.stork.api.config.ServiceConfig;
import io.smallrye.stork.api.config.ServiceDiscoveryAttribute;
import io.smallrye.stork.api.config.ServiceDiscoveryType;
import io.smallrye.stork.spi.ServiceDiscoveryProvider;
import io.smallrye.stork.spi.StorkInfrastructure;
import io.smallrye.stork.utils.DurationUtils;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the instances of a service among the members of a cluster. Without {@code seeds} it follows
 * the application's own member, a bean of type {@link Serf}. Services with the same seeds, keys and
 * label share one spectator.
 */
@ServiceDiscoveryType("kserf")
@ServiceDiscoveryAttribute(
    name = "seeds",
    description = "Members of the cluster: host[:port], separated by commas.")
@ServiceDiscoveryAttribute(
    name = "keys",
    description = "Keys of an encrypted cluster in base64, the primary one first.")
@ServiceDiscoveryAttribute(name = "label", description = "The cluster's label, if it has one.")
@ServiceDiscoveryAttribute(
    name = "interval",
    description = "How often to poll a member for changes.",
    defaultValue = "10s")
@ServiceDiscoveryAttribute(
    name = "tags",
    description =
        "The tags of the members that offer the service: NAME=VALUE, separated by commas."
            + " By default, the tag service must contain the service's name.")
@ServiceDiscoveryAttribute(
    name = "port",
    description = "The service's port: a number, or the name of the tag that contains it.",
    defaultValue = ServiceSelector.PORT_TAG)
@ApplicationScoped
public class KserfServiceDiscoveryProvider implements ServiceDiscoveryProvider<KserfConfiguration> {
  private final Map<Cluster, ServiceDirectory> directories = new ConcurrentHashMap<>();

  /** Null outside of CDI. */
  @Inject @Nullable Instance<Serf> member;

  /** Identifies a cluster. Attributes that are not set are empty. */
  private record Cluster(List<String> seeds, List<String> keys, String label, Duration interval) {}

  @Override
  public ServiceDiscovery createServiceDiscovery(
      KserfConfiguration config,
      String serviceName,
      ServiceConfig serviceConfig,
      StorkInfrastructure infrastructure) {
    var cluster =
        new Cluster(
            split(config.getSeeds()).toList(),
            split(config.getKeys()).toList(),
            config.getLabel() == null ? "" : config.getLabel(),
            DurationUtils.parseDuration(config.getInterval(), "interval"));
    ServiceDirectory directory =
        directories.computeIfAbsent(cluster, missing -> follow(missing, serviceName));
    var instances = new StorkInstances();
    directory.watch(
        ServiceSelector.of(serviceName, tags(config.getTags()), config.getPort()),
        instances::update);
    return () -> Uni.createFrom().item(instances::current);
  }

  private ServiceDirectory follow(Cluster cluster, String serviceName) {
    if (!cluster.seeds().isEmpty()) {
      return ServiceDirectory.spectate(
          SpectatorConfig.of(cluster.seeds())
              .withKeys(cluster.keys())
              .withLabel(cluster.label())
              .withInterval(cluster.interval()));
    }
    if (member == null || !member.isResolvable()) {
      throw new IllegalArgumentException(
          "service %s has no seeds (set them, or produce a bean of type %s)"
              .formatted(serviceName, Serf.class.getName()));
    }
    return ServiceDirectory.of(member.get());
  }

  private static Map<String, String> tags(@Nullable String list) {
    return split(list)
        .map(tag -> tag.split("=", 2))
        .collect(Collectors.toMap(tag -> tag[0], tag -> tag.length == 1 ? "" : tag[1]));
  }

  private static Stream<String> split(@Nullable String list) {
    return list == null
        ? Stream.empty()
        : Arrays.stream(list.split(",")).map(String::strip).filter(item -> !item.isEmpty());
  }

  @PreDestroy
  void close() {
    directories.values().forEach(ServiceDirectory::close);
  }
}
