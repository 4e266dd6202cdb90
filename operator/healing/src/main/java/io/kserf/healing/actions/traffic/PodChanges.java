package io.kserf.healing.actions.traffic;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.SkippedPods;
import io.kserf.healing.actions.traffic.PodReadiness.Scope;
import io.kserf.healing.permission.PodConsent;
import io.kserf.healing.permission.Pods;
import io.kserf.healing.permission.SkipReason;
import io.kserf.operator.common.resources.PodMarks;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The pods of one node whose {@code Ready} condition has to be written. A pod is marked only if it
 * consents, and only if the mark keeps requests away from it. Pure.
 *
 * @param toMark the pods to mark not ready
 * @param toRelease the pods to make ready again
 * @param skipped the pods that stay ready, counted by reason
 */
public record PodChanges(List<Pod> toMark, List<Pod> toRelease, List<SkippedPods> skipped) {
  /** The name of the action in a healing's status. */
  public static final String ACTION = "markPodsNotReady";

  /** The objects of one namespace that decide what a mark would do. */
  public record Namespace(
      List<Service> services, List<EndpointSlice> slices, List<DaemonSet> daemonSets) {

    /** Returns the Services that choose this pod by its readiness. */
    private List<Service> servicesOf(Pod pod) {
      var names = new HashSet<String>();
      for (var slice : slices) {
        for (var endpoint : LastEndpoints.endpointsOf(slice)) {
          if (pod.getMetadata().getUid().equals(LastEndpoints.podOf(endpoint))) {
            names.add(LastEndpoints.serviceOf(slice));
          }
        }
      }
      return services.stream()
          .filter(service -> names.contains(ResourceNames.nameOf(service)))
          .filter(service -> !LastEndpoints.ignoresReadiness(service))
          .toList();
    }
  }

  /**
   * Returns what a scope means for the pods of one node. {@code NONE} releases all marked pods. The
   * scopes for spare pods release the pods that are no longer spare.
   *
   * @param namespaces the namespaces of the {@linkplain #isCandidate candidates} by name, without
   *     those that are too large to read
   * @param lostNodes the nodes whose endpoints cannot be relied on
   */
  public static PodChanges of(
      List<Pod> pods, Scope scope, Map<String, Namespace> namespaces, Set<String> lostNodes) {
    if (scope == Scope.NONE) {
      var marked = pods.stream().filter(PodChanges::isReadyButMarked).toList();
      return new PodChanges(List.of(), marked, List.of());
    }
    var lastEndpoints = new HashSet<String>();
    for (var namespace : namespaces.values()) {
      lastEndpoints.addAll(
          LastEndpoints.of(
              namespace.services(),
              namespace.slices(),
              lostNodes,
              scope == Scope.SPARE_WHILE_BACK));
    }
    var toMark = new ArrayList<Pod>();
    var toRelease = new ArrayList<Pod>();
    var skipped = new HashMap<String, SkipReason>();
    for (var pod : pods.stream().filter(PodChanges::isCandidate).toList()) {
      var reason = reasonToSkip(pod, scope, namespaces, lastEndpoints);
      if (reason.isPresent()) {
        skipped.put(ResourceNames.pathOf(pod), reason.get());
        if (scope != Scope.ALL && isReadyButMarked(pod)) {
          toRelease.add(pod);
        }
      } else if (scope == Scope.ALL || (scope != Scope.STILL_SPARE && Pods.isReady(pod))) {
        toMark.add(pod);
      }
    }
    return new PodChanges(toMark, toRelease, SkipReason.count(ACTION, skipped));
  }

  /** Whether the pod is ready, or has a mark that lasts only while the pod is spare. */
  public static boolean isCandidate(Pod pod) {
    return Pods.isReady(pod) || PodMarks.hasReason(pod, PodMarks.SPARE_REASON);
  }

  private static Optional<SkipReason> reasonToSkip(
      Pod pod, Scope scope, Map<String, Namespace> namespaces, Set<String> lastEndpoints) {
    var namespace = namespaces.get(pod.getMetadata().getNamespace());
    if (namespace == null) {
      return Optional.of(SkipReason.NAMESPACE_TOO_LARGE);
    }
    var services = namespace.servicesOf(pod);
    if (services.isEmpty()) {
      return Optional.of(SkipReason.NO_SERVICE);
    }
    if (scope == Scope.ALL) {
      return PodConsent.objectionToMark(pod, services, namespace.daemonSets());
    }
    if (lastEndpoints.contains(pod.getMetadata().getUid())) {
      return Optional.of(SkipReason.LAST_ENDPOINT);
    }
    return PodConsent.objectionToEarlyMark(pod, services, namespace.daemonSets());
  }

  /** Applies the kubelet's rule: the containers and all readiness gates must be ready. */
  private static boolean isReadyButMarked(Pod pod) {
    return PodMarks.isMarked(pod)
        && Pods.hasReadyContainers(pod)
        && pod.getSpec().getReadinessGates().stream()
            .allMatch(gate -> Pods.isTrue(pod, gate.getConditionType()));
  }

  /** The reason in the condition of a pod that is marked under this scope. */
  public static String reasonOf(Scope scope) {
    return scope == Scope.ALL ? PodMarks.FINAL_REASON : PodMarks.SPARE_REASON;
  }
}
