package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventSpecBuilder;
import io.kserf.operator.common.resources.ResourceNames;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;

/**
 * Sends the user events of healing as SerfEvents, which are sent once and in order, and whose
 * status shows the outcome. Each SerfEvent's name is derived from its cause, so that the event is
 * not sent twice.
 */
final class SerfEventClient {
  private static final String KEPT_FOR = "1h";

  private final NamespacedClusterRef cluster;
  private final KubernetesClient client;

  SerfEventClient(NamespacedClusterRef cluster, KubernetesClient client) {
    this.cluster = cluster;
    this.client = client;
  }

  /**
   * Creates the SerfEvent, unless it exists.
   *
   * @param resourceName name of the SerfEvent
   * @param eventName name of the user event
   * @return the SerfEvent as it is now
   */
  SerfEvent send(String resourceName, String eventName, String payload) {
    return find(resourceName).orElseGet(() -> create(resourceName, eventName, payload));
  }

  private Optional<SerfEvent> find(String resourceName) {
    return Optional.ofNullable(resource(resourceName).get());
  }

  private SerfEvent create(String resourceName, String eventName, String payload) {
    var event = new SerfEvent();
    event.setMetadata(
        new ObjectMetaBuilder()
            .withName(resourceName)
            .withNamespace(cluster.namespace())
            .withLabels(Map.of(ResourceNames.MANAGED_BY_LABEL, ResourceNames.MANAGER))
            .build());
    event.setSpec(
        SerfEventSpecBuilder.builder()
            .clusterRef(ClusterRef.named(cluster.name()))
            .name(eventName)
            .payload(payload)
            .ttlAfterFinished(KEPT_FOR)
            .build());
    try {
      return client.resource(event).create();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return event; // Another client has just created the SerfEvent.
      }
      throw e;
    }
  }

  /**
   * Deletes the SerfEvent, so that the event can be sent again. An event that has not been sent yet
   * is cancelled.
   */
  void delete(String resourceName) {
    resource(resourceName).delete();
  }

  private Resource<SerfEvent> resource(String resourceName) {
    return client
        .resources(SerfEvent.class)
        .inNamespace(cluster.namespace())
        .withName(resourceName);
  }
}
