package io.kserf.healing.permission;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a pod consents to while its node may still come back. Marks, replacements and evictions all
 * ask this class. A fence does not, because its machine is off. Pure.
 *
 * <p>Kserf can undo its own writes, but not the reactions of other controllers, which delete a pod
 * or forget a session within a second. The rules therefore read what the pod's author has already
 * said to {@code kubectl drain}, the Cluster Autoscaler and Karpenter. Each rule returns the pod's
 * objection, or nothing if the pod consents.
 */
public final class PodConsent {
  /** {@code true} says that any replica can stand in for the pod. Any other value opts out. */
  private static final String INTERCHANGEABLE = "kserf.io/interchangeable";

  private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";
  private static final String SAFE_VOLUMES = SAFE_TO_EVICT + "-local-volumes";
  private static final String DO_NOT_DISRUPT = "karpenter.sh/do-not-disrupt";
  private static final String POD_GENERATION = "pod-template-generation";
  private static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";
  private static final String UNREACHABLE_TAINT = "node.kubernetes.io/unreachable";
  private static final long DEFAULT_TOLERATION_SECONDS = 300;

  /** The fields of a pod that the rules read. One small field identifies each type of volume. */
  public static final List<String> POD_FIELDS =
      List.of(
          "metadata.labels." + INTERCHANGEABLE,
          "metadata.labels." + POD_GENERATION,
          "metadata.annotations." + SAFE_TO_EVICT,
          "metadata.annotations." + SAFE_VOLUMES,
          "metadata.annotations." + DO_NOT_DISRUPT,
          "metadata.ownerReferences.kind",
          "metadata.ownerReferences.name",
          "metadata.ownerReferences.uid",
          "metadata.ownerReferences.controller",
          "spec.tolerations",
          "spec.volumes.name",
          "spec.volumes.configMap.defaultMode",
          "spec.volumes.secret.defaultMode",
          "spec.volumes.projected.defaultMode",
          "spec.volumes.downwardAPI.defaultMode",
          "spec.volumes.image.pullPolicy",
          "spec.volumes.csi.readOnly",
          "spec.volumes.emptyDir.medium",
          "spec.volumes.hostPath.type",
          "spec.volumes.ephemeral.volumeClaimTemplate.spec.volumeMode");

  /** The fields of a DaemonSet that the rules read. */
  public static final List<String> DAEMON_SET_FIELDS =
      List.of(
          "metadata.annotations." + TEMPLATE_GENERATION,
          "spec.updateStrategy.type",
          "status.observedGeneration",
          "status.desiredNumberScheduled",
          "status.numberMisscheduled",
          "status.updatedNumberScheduled");

  private PodConsent() {}

  /**
   * May the pod be marked not ready as soon as its node is silent? The operator of a database may
   * fail over because of the mark, so only interchangeable pods consent.
   *
   * @see #objectionToMark
   */
  public static Optional<SkipReason> objectionToEarlyMark(
      Pod pod, List<Service> services, List<DaemonSet> daemonSets) {
    var objection = objectionToMark(pod, services, daemonSets);
    if (objection.isEmpty() && !isInterchangeable(pod)) {
      return Optional.of(SkipReason.NOT_INTERCHANGEABLE);
    }
    return objection;
  }

  /**
   * May the pod be marked not ready after the user's delay?
   *
   * @param services the Services that choose the pod by its readiness
   * @param daemonSets the DaemonSets of the pod's namespace
   */
  public static Optional<SkipReason> objectionToMark(
      Pod pod, List<Service> services, List<DaemonSet> daemonSets) {
    if (optsOut(pod)) {
      return Optional.of(SkipReason.OPTED_OUT);
    }
    if (controllerKind(pod).equals("Job")) {
      return Optional.of(SkipReason.JOB);
    }
    if (lacksController(pod) && !optsIn(pod)) {
      return Optional.of(SkipReason.NO_CONTROLLER);
    }
    // kube-proxy forgets the clients of an endpoint as soon as the endpoint is not ready.
    if (services.stream().anyMatch(it -> "ClientIP".equals(it.getSpec().getSessionAffinity()))) {
      return Optional.of(SkipReason.SESSION_AFFINITY);
    }
    // A DaemonSet replaces an outdated pod that is not ready, regardless of maxUnavailable.
    if (daemonSets.stream().anyMatch(it -> Pods.isControlledBy(pod, it) && awaitsUpdate(pod, it))) {
      return Optional.of(SkipReason.ROLLOUT);
    }
    return Optional.empty();
  }

  /**
   * May the pod be replaced or evicted before Kubernetes would evict it? Both actions delete the
   * pod, and start another pod while this one may still be running.
   *
   * @param deployment supplies the pod's Deployment; is called only if the pod itself consents
   * @param deleteEmptyDirData whether the policy says that an {@code emptyDir} holds only temporary
   *     files
   */
  public static Optional<SkipReason> objectionToMove(
      Pod pod, Supplier<Optional<Deployment>> deployment, boolean deleteEmptyDirData) {
    if (optsOut(pod)) {
      return Optional.of(SkipReason.OPTED_OUT);
    }
    if (controllerKind(pod).equals("Job")) {
      return Optional.of(SkipReason.JOB);
    }
    if (lacksController(pod)) {
      return Optional.of(SkipReason.NO_CONTROLLER);
    }
    if (controllerKind(pod).equals("DaemonSet")) {
      return Optional.of(SkipReason.DAEMON_SET);
    }
    if (!isInterchangeable(pod)) {
      return Optional.of(SkipReason.NOT_INTERCHANGEABLE);
    }
    if (forbidsDisruption(pod)) {
      return Optional.of(SkipReason.DO_NOT_DISRUPT);
    }
    if (pod.getSpec().getTolerations().stream().anyMatch(PodConsent::waitsForItsNode)) {
      return Optional.of(SkipReason.TOLERATION);
    }
    for (var volume : pod.getSpec().getVolumes()) {
      var objection = objectionOf(volume, pod, deleteEmptyDirData);
      if (objection.isPresent()) {
        return objection;
      }
    }
    if (deployment.get().filter(PodConsent::forbidsSurge).isPresent()) {
      return Optional.of(SkipReason.NO_SURGE);
    }
    return Optional.empty();
  }

  /**
   * The Cluster Autoscaler's annotations give up a pod's own data. They do not allow two writers on
   * a shared volume, which is what any unknown type of volume is taken for.
   */
  private static Optional<SkipReason> objectionOf(
      Volume volume, Pod pod, boolean deleteEmptyDirData) {
    if (holdsNoData(volume) || optsIn(pod)) {
      return Optional.empty();
    }
    boolean isGivenUp =
        annotation(pod, SAFE_TO_EVICT).equals("true")
            || List.of(annotation(pod, SAFE_VOLUMES).split(",", -1)).contains(volume.getName());
    if (volume.getEmptyDir() != null) {
      return isGivenUp || deleteEmptyDirData ? Optional.empty() : Optional.of(SkipReason.EMPTY_DIR);
    }
    if (volume.getHostPath() != null || volume.getEphemeral() != null) {
      return isGivenUp ? Optional.empty() : Optional.of(SkipReason.LOCAL_DATA);
    }
    return Optional.of(SkipReason.SHARED_VOLUME);
  }

  /** An {@code emptyDir} in memory counts as the pod's memory, as in the Cluster Autoscaler. */
  private static boolean holdsNoData(Volume volume) {
    return volume.getConfigMap() != null
        || volume.getSecret() != null
        || volume.getProjected() != null
        || volume.getDownwardAPI() != null
        || volume.getImage() != null
        || (volume.getCsi() != null && Boolean.TRUE.equals(volume.getCsi().getReadOnly()))
        || (volume.getEmptyDir() != null && "Memory".equals(volume.getEmptyDir().getMedium()));
  }

  /** Karpenter's annotation may also have a duration as its value. */
  private static boolean forbidsDisruption(Pod pod) {
    return annotation(pod, SAFE_TO_EVICT).equals("false")
        || !List.of("", "false").contains(annotation(pod, DO_NOT_DISRUPT));
  }

  /** A toleration of every taint without a time limit only says that the pod may run anywhere. */
  private static boolean waitsForItsNode(Toleration toleration) {
    var key = Objects.requireNonNullElse(toleration.getKey(), "");
    var effect = Objects.requireNonNullElse(toleration.getEffect(), "NoExecute");
    if (!effect.equals("NoExecute") || !(key.isEmpty() || key.equals(UNREACHABLE_TAINT))) {
      return false;
    }
    var seconds = toleration.getTolerationSeconds();
    return seconds == null ? !key.isEmpty() : seconds > DEFAULT_TOLERATION_SECONDS;
  }

  /** Whether even a rollout never runs more pods than the Deployment has replicas. */
  private static boolean forbidsSurge(Deployment deployment) {
    var rollingUpdate = deployment.getSpec().getStrategy().getRollingUpdate();
    return rollingUpdate == null
        || String.valueOf(rollingUpdate.getMaxSurge().getValue()).matches("0+%?");
  }

  /**
   * After a rollback, current pods have an old generation, so the status is needed too. Its counts
   * leave out a node with a taint, including Kserf's own. A pod that was marked before the taint
   * keeps its mark, because the DaemonSet has had its chance to update that pod.
   */
  private static boolean awaitsUpdate(Pod pod, DaemonSet daemonSet) {
    var metadata = daemonSet.getMetadata();
    var status = daemonSet.getStatus();
    boolean isRolledOut =
        metadata.getGeneration().equals(status.getObservedGeneration())
            && status.getDesiredNumberScheduled().equals(status.getUpdatedNumberScheduled())
            && (status.getNumberMisscheduled() == 0 || !Pods.isReady(pod));
    return !isRolledOut
        && !"OnDelete".equals(daemonSet.getSpec().getUpdateStrategy().getType())
        && !Objects.equals(
            pod.getMetadata().getLabels().get(POD_GENERATION),
            metadata.getAnnotations().get(TEMPLATE_GENERATION));
  }

  /** A Deployment controls a pod directly while Kserf replaces that pod. */
  private static boolean isInterchangeable(Pod pod) {
    return optsIn(pod)
        || List.of("ReplicaSet", "Deployment", "DaemonSet").contains(controllerKind(pod));
  }

  /** The controller of a static pod is its Node. */
  private static boolean lacksController(Pod pod) {
    return List.of("", "Node").contains(controllerKind(pod));
  }

  private static boolean optsIn(Pod pod) {
    return "true".equals(pod.getMetadata().getLabels().get(INTERCHANGEABLE));
  }

  private static boolean optsOut(Pod pod) {
    return pod.getMetadata().getLabels().containsKey(INTERCHANGEABLE) && !optsIn(pod);
  }

  private static String controllerKind(Pod pod) {
    return Pods.controllerOf(pod).map(OwnerReference::getKind).orElse("");
  }

  private static String annotation(Pod pod, String key) {
    return pod.getMetadata().getAnnotations().getOrDefault(key, "");
  }
}
