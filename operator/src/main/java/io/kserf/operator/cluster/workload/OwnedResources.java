package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.cluster.certificates.CertificateRotation;
import io.kserf.operator.cluster.encryption.KeyringSecret;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.SecretCache;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/**
 * The objects that the operator creates for a SerfCluster, in order. Changes by other clients are
 * reverted immediately for watched objects. Secrets are reverted in a later reconciliation, because
 * the operator has no permission to watch them (see {@link SecretCache#write}). Objects of other
 * owners are never changed.
 *
 * <p>Two Secrets change step by step, and are written before these objects: the keyring ({@link
 * KeyringSecret}) and the certificates ({@link CertificateRotation}).
 */
public final class OwnedResources {
  private final OwnedResource<ServiceAccount> account =
      new OwnedResource<>(
          ServiceAccount.class, ResourceNames::agents, AgentServiceAndAccount::serviceAccount);

  private final OwnedResource<Service> service =
      new OwnedResource<>(Service.class, ResourceNames::service, AgentServiceAndAccount::service);
  private final OwnedResource<ConfigMap> config =
      new OwnedResource<>(ConfigMap.class, ResourceNames::config, AgentConfiguration::configMap);
  private final OwnedResource<DaemonSet> agents =
      new OwnedResource<>(DaemonSet.class, ResourceNames::agents, AgentDaemonSet::of);
  private final OptionalPodMonitor optionalPodMonitor;
  private final SecretCache secrets;

  public OwnedResources(SecretCache secrets, Clock clock) {
    this.secrets = secrets;
    this.optionalPodMonitor = new OptionalPodMonitor(clock);
  }

  /** Objects of other owners with names that the cluster needs. */
  public List<HasMetadata> conflictingObjects(
      SerfCluster cluster, ClusterWatches.OfCluster watches, Context<SerfCluster> context) {
    return Stream.concat(
            all(watches, context)
                .flatMap(
                    resource -> resource.conflictingObject(cluster, watches, context).stream()),
            Stream.of(
                    ResourceNames.rpc(cluster),
                    ResourceNames.client(cluster),
                    ResourceNames.reader(cluster),
                    ResourceNames.certificates(cluster))
                .flatMap(name -> secrets.conflicting(cluster, name, context.getClient()).stream()))
        .toList();
  }

  /**
   * Creates and corrects the objects. The DaemonSet comes last, because a kubelet that finds a
   * pod's volumes missing retries only after a minute or two.
   *
   * @param conflictingObjects objects that must not be changed
   */
  public void apply(
      DesiredState desired,
      List<HasMetadata> conflictingObjects,
      ClusterWatches.OfCluster watches,
      Context<SerfCluster> context) {
    var cluster = desired.cluster();
    secrets.write(cluster, AgentConfiguration.rpcSecret(desired), context.getClient());
    secrets.write(cluster, AgentConfiguration.clientSecret(desired), context.getClient());
    secrets.write(cluster, AgentConfiguration.readerSecret(desired), context.getClient());

    required()
        .filter(
            resource ->
                conflictingObjects.stream()
                    .noneMatch(object -> resource.hasKindAndNameOf(object, cluster)))
        .filter(
            resource ->
                resource != agents
                    || conflictingObjects.stream()
                        .noneMatch(object -> isNeededByAgents(object, cluster)))
        .forEach(resource -> resource.apply(desired, watches, context));
    if (conflictingObjects.stream().noneMatch(PodMonitor.class::isInstance)) {
      optionalPodMonitor.apply(desired, watches, context);
    }
  }

  private Stream<OwnedResource<?>> all(
      ClusterWatches.OfCluster watches, Context<SerfCluster> context) {
    return Stream.concat(required(), optionalPodMonitor.monitor(watches, context).stream());
  }

  private Stream<OwnedResource<?>> required() {
    return Stream.of(account, service, config, agents);
  }

  /** Whether the agents cannot run without this object. */
  private static boolean isNeededByAgents(HasMetadata object, SerfCluster cluster) {
    return List.of("ServiceAccount", "ConfigMap", "Secret").contains(object.getKind())
        && !List.of(ResourceNames.client(cluster), ResourceNames.reader(cluster))
            .contains(ResourceNames.nameOf(object));
  }
}
