package io.kserf.healing.permission;

import io.kserf.api.v1alpha1.healing.SerfHealingStatus.SkippedPods;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Why an action leaves a pod alone, in the words of a healing's status. */
public enum SkipReason {
  // The pod does not consent: see PodConsent.
  OPTED_OUT("OptedOut", "the pods opt out with the label kserf.io/interchangeable"),
  NO_CONTROLLER("NoController", "no controller would start these pods on another node"),
  JOB("Job", "the pods belong to Jobs, which would lose their work or fail"),
  DAEMON_SET("DaemonSet", "the pods of DaemonSets cannot move to another node"),
  NOT_INTERCHANGEABLE(
      "NotInterchangeable",
      "the pods belong to StatefulSets or operators: use a fence to move them. The label kserf.io/interchangeable=true allows only marks and evictions"),
  SESSION_AFFINITY(
      "SessionAffinity",
      "a Service of the pods has session affinity, and its clients would lose their sessions"),
  ROLLOUT(
      "RolloutInProgress",
      "the DaemonSet has a newer template, and would update these pods at once if they were not ready"),
  DO_NOT_DISRUPT(
      "DoNotDisrupt",
      "the pods have the annotation cluster-autoscaler.kubernetes.io/safe-to-evict=false or karpenter.sh/do-not-disrupt"),
  TOLERATION(
      "ToleratesUnreachable",
      "the pods tolerate node.kubernetes.io/unreachable for longer than the default of 300 s"),
  NO_SURGE(
      "NoSurge",
      "the Deployment allows no additional pod, because it has the strategy Recreate or maxSurge 0"),
  EMPTY_DIR(
      "EmptyDir",
      "the pods have data in an emptyDir: if it is temporary, set deleteEmptyDirData in the step, or label the pods kserf.io/interchangeable=true"),
  LOCAL_DATA(
      "LocalData",
      "the pods have a hostPath or an ephemeral volume: if a new pod does not need its data, label them kserf.io/interchangeable=true"),
  SHARED_VOLUME(
      "SharedVolume",
      "the pods have a persistent or network volume: use a fence, or label them kserf.io/interchangeable=true if two pods may write to it"),

  // The action would gain nothing, or is not possible.
  NO_SERVICE("NoService", "no Service chooses these pods by their readiness"),
  LAST_ENDPOINT(
      "LastEndpoint", "no other pod can take the requests, so the requests wait for the node"),
  NOT_URGENT(
      "NotUrgent",
      "these pods were not their Deployments' last working pods, so they wait for the step's otherPodsAfter"),
  NO_DEPLOYMENT(
      "NoDeployment",
      "only the pods of Deployments can be replaced: others need a fence or the step evict"),
  NEW_POD(
      "NewPod",
      "the pods were created during the healing, so their replacements might be scheduled to the same node"),
  SERVICE_SELECTS_HASH(
      "ServiceSelectsHash",
      "a Service selects the label pod-template-hash, and would lose the pods before their replacements are ready"),
  NAMESPACE_TOO_LARGE(
      "NamespaceTooLarge", "the namespace has too many Services, endpoints or DaemonSets to read");

  private final String text;
  private final String message;

  SkipReason(String text, String message) {
    this.text = text;
    this.message = message;
  }

  /** Whether an entry of a healing's status has this reason. */
  public boolean isReasonOf(SkippedPods pods) {
    return text.equals(pods.reason());
  }

  /**
   * Counts the pods for each reason.
   *
   * @param reasons by the pod's {@code namespace/name}
   */
  public static List<SkippedPods> count(String action, Map<String, SkipReason> reasons) {
    var podsByReason = new EnumMap<SkipReason, TreeSet<String>>(SkipReason.class);
    reasons.forEach(
        (pod, reason) -> podsByReason.computeIfAbsent(reason, _ -> new TreeSet<>()).add(pod));
    var counts = new ArrayList<SkippedPods>();
    for (var entry : podsByReason.entrySet()) {
      var reason = entry.getKey();
      var pods = entry.getValue();
      var examples = pods.stream().limit(SkippedPods.MAX_EXAMPLES).toList();
      counts.add(new SkippedPods(action, reason.text, pods.size(), examples, reason.message));
    }
    return counts;
  }
}
