package io.kserf.api.v1alpha1;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.service.SerfService;

/**
 * Typed access to the custom resources of one namespace and to the cluster-scoped healing
 * resources. Thread-safe. Every call goes to the API server, and throws {@link
 * io.fabric8.kubernetes.client.KubernetesClientException} if the request fails.
 */
public final class KserfClient {
  private final KubernetesClient client;
  private final String namespace;

  private KserfClient(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /**
   * @param client must be closed by the caller
   */
  public static KserfClient in(String namespace, KubernetesClient client) {
    return new KserfClient(client, namespace);
  }

  public NonNamespaceOperation<
          SerfCluster, KubernetesResourceList<SerfCluster>, Resource<SerfCluster>>
      clusters() {
    return of(SerfCluster.class);
  }

  public NonNamespaceOperation<SerfEvent, KubernetesResourceList<SerfEvent>, Resource<SerfEvent>>
      events() {
    return of(SerfEvent.class);
  }

  public NonNamespaceOperation<SerfQuery, KubernetesResourceList<SerfQuery>, Resource<SerfQuery>>
      queries() {
    return of(SerfQuery.class);
  }

  public NonNamespaceOperation<
          SerfHandler, KubernetesResourceList<SerfHandler>, Resource<SerfHandler>>
      handlers() {
    return of(SerfHandler.class);
  }

  public NonNamespaceOperation<
          SerfService, KubernetesResourceList<SerfService>, Resource<SerfService>>
      services() {
    return of(SerfService.class);
  }

  public NonNamespaceOperation<
          SerfHealingPolicy, KubernetesResourceList<SerfHealingPolicy>, Resource<SerfHealingPolicy>>
      healingPolicies() {
    return client.resources(SerfHealingPolicy.class);
  }

  /** Only the operator creates SerfHealings. Deleting one undoes its steps. */
  public NonNamespaceOperation<
          SerfHealing, KubernetesResourceList<SerfHealing>, Resource<SerfHealing>>
      healings() {
    return client.resources(SerfHealing.class);
  }

  /** Only the operator creates SerfFences. */
  public NonNamespaceOperation<SerfFence, KubernetesResourceList<SerfFence>, Resource<SerfFence>>
      fences() {
    return client.resources(SerfFence.class);
  }

  /** Only the operator writes SerfMemberSlices. */
  public NonNamespaceOperation<
          SerfMemberSlice, KubernetesResourceList<SerfMemberSlice>, Resource<SerfMemberSlice>>
      memberSlices() {
    return of(SerfMemberSlice.class);
  }

  private <R extends HasMetadata>
      NonNamespaceOperation<R, KubernetesResourceList<R>, Resource<R>> of(Class<R> type) {
    return client.resources(type).inNamespace(namespace);
  }
}
