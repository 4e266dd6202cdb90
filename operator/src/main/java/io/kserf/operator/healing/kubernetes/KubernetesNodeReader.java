package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.operator.ResourceNames;
import io.kserf.operator.cluster.EventSources;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** Reads nodes and Leases from the API server and the operator's watch. */
record KubernetesNodeReader(Context<SerfHealingPolicy> context) implements NodeReader {
  private static final int CONCURRENT_READS = 16;

  @Override
  public Optional<Node> watched(String name) {
    return EventSources.of(Node.class, context).get(new ResourceID(name));
  }

  @Override
  public Optional<Node> read(String name) {
    return Optional.ofNullable(context.getClient().nodes().withName(name).get());
  }

  @Override
  public Collection<Lease> leases(List<String> nodes) {
    var leases = context.getClient().leases().inNamespace(ResourceNames.NODE_LEASES);
    return nodes.stream()
        .gather(
            Gatherers.mapConcurrent(
                CONCURRENT_READS, node -> Optional.ofNullable(leases.withName(node).get())))
        .flatMap(Optional::stream)
        .toList();
  }

  @Override
  public Collection<Lease> leases() {
    return context.getClient().leases().inNamespace(ResourceNames.NODE_LEASES).list().getItems();
  }
}
