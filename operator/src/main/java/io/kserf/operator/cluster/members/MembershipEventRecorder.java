package io.kserf.operator.cluster.members;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.cluster.members.MemberList.MembershipChange;
import io.kserf.operator.common.util.Listing;
import io.kserf.operator.kubernetes.EventRecorder;
import java.util.List;
import java.util.stream.Stream;

/** Records membership changes as Kubernetes Events on the SerfCluster, and logs them. */
public final class MembershipEventRecorder {
  /**
   * Further changes of the same kind share one Event, so that losing a zone does not flood the API
   * server.
   */
  private static final int MAX_SINGLE_EVENTS = 10;

  private static final int MAX_LISTED_NAMES = 20;

  private final EventRecorder eventRecorder;

  public MembershipEventRecorder(EventRecorder eventRecorder) {
    this.eventRecorder = eventRecorder;
  }

  /** Returns at once; Events are written in the background. */
  public void record(SerfCluster cluster, List<MembershipChange> changes, KubernetesClient client) {
    for (var kind : changes.stream().map(MembershipChange::kind).distinct().sorted().toList()) {
      var ofKind = changes.stream().filter(change -> change.kind() == kind).toList();
      boolean isWarning = kind == MembershipChange.Kind.FAILED;
      texts(ofKind)
          .forEach(text -> eventRecorder.record(cluster, kind.reason(), isWarning, text, client));
    }
  }

  private static Stream<String> texts(List<MembershipChange> changes) {
    var single = changes.stream().limit(MAX_SINGLE_EVENTS).map(MembershipChange::text);
    var rest = changes.stream().skip(MAX_SINGLE_EVENTS).map(it -> it.member().name()).toList();
    var summary =
        "the same is true of %d more members: %s"
            .formatted(rest.size(), Listing.ofFirst(MAX_LISTED_NAMES, rest, ", "));
    return rest.isEmpty() ? single : Stream.concat(single, Stream.of(summary));
  }
}
