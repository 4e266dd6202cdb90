package io.kserf.operator.cluster.members;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.cluster.members.MemberList.MembershipChange;
import io.kserf.operator.conditions.Listing;
import io.kserf.operator.encryption.KeyRotationEvent;
import io.kserf.operator.kubernetes.EventRecorder;
import java.util.List;
import java.util.stream.Collectors;

/** Records changes of members and keys as Kubernetes Events on their SerfCluster, and logs them. */
public final class MembershipEventRecorder {
  /**
   * If more members change in the same way, they share one Event: a lost zone must not flood the
   * API server.
   */
  private static final int MAX_SINGLE_EVENTS = 10;

  private static final int MAX_LISTED_NAMES = 20;

  private final EventRecorder eventRecorder;

  /**
   * @param instance the operator that reports
   */
  public MembershipEventRecorder(String instance) {
    eventRecorder = new EventRecorder(instance);
  }

  /** Returns at once; Events are written in the background. */
  public void record(SerfCluster cluster, List<MembershipChange> changes, KubernetesClient client) {
    changes.stream()
        .collect(Collectors.groupingBy(MembershipChange::kind))
        .forEach(
            (kind, changesOfKind) -> {
              changesOfKind.stream()
                  .limit(MAX_SINGLE_EVENTS)
                  .forEach(
                      change ->
                          eventRecorder.record(
                              cluster, kind.reason(), kind.isWarning(), change.text(), client));
              if (changesOfKind.size() > MAX_SINGLE_EVENTS) {
                eventRecorder.record(
                    cluster, kind.reason(), kind.isWarning(), summary(changesOfKind), client);
              }
            });
  }

  /** As {@link #record(SerfCluster, List, KubernetesClient)}. */
  public void record(SerfCluster cluster, KeyRotationEvent event, KubernetesClient client) {
    eventRecorder.record(
        cluster, event.kind().reason(), event.kind().isWarning(), event.text(), client);
  }

  private static String summary(List<MembershipChange> members) {
    var rest = members.subList(MAX_SINGLE_EVENTS, members.size());
    var names = rest.stream().map(change -> change.member().name()).toList();
    return "the same is true of %d more members: %s"
        .formatted(rest.size(), Listing.ofFirst(MAX_LISTED_NAMES, names, ", "));
  }
}
