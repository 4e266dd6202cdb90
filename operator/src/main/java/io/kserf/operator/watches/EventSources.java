package io.kserf.operator.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.cluster.workload.AgentPod;
import io.kserf.operator.kubernetes.ResourceNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Watches of objects that the operator does not own: nodes, and the agents' pods. */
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

  public static List<InformerEventSource<Pod, SerfCluster>> podSources(
      EventSourceContext<SerfCluster> context) {
    return OwnedObjectWatches.sources(
        Pod.class, TrimmedItemStore::ofAgentPods, EventSources::clusterOf, context);
  }

  /** The agent in a pod of {@link #podSources}; empty if the pod belongs to another cluster. */
  public static Optional<AgentPod> agentOf(SerfCluster cluster, Pod pod) {
    return TrimmedItemStore.agentPod(pod)
        .filter(_ -> clusterOf(pod).contains(ResourceID.fromResource(cluster)));
  }

  /** The informer of a cluster-scoped type. */
  public static <R extends HasMetadata, P extends HasMetadata> InformerEventSource<R, P> of(
      Class<R> type, Context<P> context) {
    return (InformerEventSource<R, P>) context.eventSourceRetriever().getEventSourceFor(type);
  }

  /**
   * Whether an object was deleted during its reconciliation. Event sources have already been
   * notified, so the caller must close anything that it has opened for the object since.
   */
  public static <P extends HasMetadata> boolean isDeleted(P object, Context<P> context) {
    return context
        .getPrimaryCache()
        .get(ResourceID.fromResource(object))
        .filter(there -> there.getMetadata().getUid().equals(object.getMetadata().getUid()))
        .isEmpty();
  }

  private static boolean isRelevantChange(Node updated, Node old) {
    return !TrimmedItemStore.clusterNode(updated).equals(TrimmedItemStore.clusterNode(old));
  }

  private static Set<ResourceID> clusterOf(HasMetadata pod) {
    return Optional.ofNullable(pod.getMetadata().getLabels())
        .map(labels -> labels.get(ResourceNames.INSTANCE_LABEL))
        .map(name -> Set.of(new ResourceID(name, pod.getMetadata().getNamespace())))
        .orElse(Set.of());
  }
}
