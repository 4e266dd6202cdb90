package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.api.model.Node;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.kserf.api.v1alpha1.NamespacedClusterRef;
import io.kserf.api.v1alpha1.ObservedMember;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.api.v1alpha1.SerfMemberSlice;
import io.kserf.operator.cluster.EventSources;
import io.kserf.operator.cluster.OwnedObjectWatches;
import io.kserf.operator.cluster.SerfClusterLookup;
import io.kserf.operator.cluster.TrimmedItemStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The resources that are watched for SerfHealingPolicies, besides the nodes' Leases. */
final class HealingEventSources {
  private HealingEventSources() {}

  /**
   * @param namespaces the only ones whose SerfClusters the operator manages; empty for all
   */
  static List<InformerEventSource<SerfMemberSlice, SerfHealingPolicy>> members(
      Set<String> namespaces, EventSourceContext<SerfHealingPolicy> context) {
    return OwnedObjectWatches.sources(
        SerfMemberSlice.class,
        namespaces.isEmpty() ? Constants.WATCH_ALL_NAMESPACE_SET : namespaces,
        TrimmedItemStore::withoutManagedFields,
        slice -> policiesOf(SerfClusterLookup.clusterOf(slice), context),
        context);
  }

  /**
   * A changed Node triggers every policy, if a user may have changed it or its readiness has
   * changed.
   */
  static InformerEventSource<Node, SerfHealingPolicy> nodes(
      EventSourceContext<SerfHealingPolicy> context) {
    return EventSources.nodeSource(
        SerfHealingPolicy.class,
        HealingEventSources::isRelevant,
        TrimmedItemStore.ofNodes(NodeExemption.annotations(), conditions()),
        context);
  }

  private static Set<String> conditions() {
    return Stream.concat(NodeExemption.conditions().stream(), Stream.of(NodeConditionReporter.TYPE))
        .collect(Collectors.toSet());
  }

  private static boolean isRelevant(Node node, Node previous) {
    return !Objects.equals(node.getMetadata().getLabels(), previous.getMetadata().getLabels())
        || !Objects.equals(node.getSpec().getTaints(), previous.getSpec().getTaints())
        || PolicySettingsMapper.isPaused(node) != PolicySettingsMapper.isPaused(previous)
        || PolicySettingsMapper.isDrained(node) != PolicySettingsMapper.isDrained(previous)
        || !NodeExemption.of(node, Duration.ZERO).equals(NodeExemption.of(previous, Duration.ZERO))
        || !SnapshotCollector.ready(node).equals(SnapshotCollector.ready(previous));
  }

  /** The policies that heal the nodes of a SerfCluster. */
  static Set<ResourceID> policiesOf(
      NamespacedClusterRef cluster, EventSourceContext<SerfHealingPolicy> context) {
    return context
        .getPrimaryCache()
        .list(policy -> policy.getSpec().clusterRef().equals(cluster))
        .map(ResourceID::fromResource)
        .collect(Collectors.toSet());
  }

  /** All members of a policy's cluster, as last written to its SerfMemberSlices. */
  static List<ObservedMember> members(
      SerfHealingPolicy policy, Context<SerfHealingPolicy> context) {
    return SerfClusterLookup.members(
        policy.getSpec().clusterRef().namespace(), policy.getSpec().clusterRef().name(), context);
  }
}
