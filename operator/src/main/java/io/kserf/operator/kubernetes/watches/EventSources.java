package io.kserf.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.ResourceNames;

/** The watch of Nodes for SerfClusters, and rules that the SDK's informers share. */
public final class EventSources {
  /**
   * The page size for lists, because thousands of untrimmed objects do not fit into memory at once.
   */
  public static final long PAGE_SIZE = 250;

  private EventSources() {}

  /** Watches the nodes. Heartbeats do not trigger a reconciliation. */
  public static EventSource<Node, SerfCluster> nodeSource(
      NodeWatch nodes, EventSourceContext<SerfCluster> context) {
    return nodes.eventSource(
        EventSources::isRelevantChange,
        source ->
            context
                .getPrimaryCache()
                .list()
                .map(ResourceID::fromResource)
                .forEach(source::reconcile),
        context.getClient());
  }

  /**
   * Whether an object was deleted during its reconciliation. Event sources have already been
   * notified, so the caller must close anything that it has opened for the object since.
   */
  public static <P extends HasMetadata> boolean isDeleted(P object, Context<P> context) {
    return context
        .getPrimaryCache()
        .get(ResourceID.fromResource(object))
        .filter(there -> ResourceNames.isSame(there, object))
        .isEmpty();
  }

  private static boolean isRelevantChange(Node updated, Node old) {
    return !TrimmedItemStore.clusterNode(updated).equals(TrimmedItemStore.clusterNode(old));
  }
}
