package io.kserf.healing.actions.steps;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus.PendingReplacement;
import io.kserf.healing.permission.PodConsent;
import io.kserf.healing.permission.Pods;
import io.kserf.healing.permission.SkipReason;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.common.util.Durations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the step {@code replacePods}, which replaces a pod as a rollout does. Pure.
 *
 * <ol>
 *   <li>The step <em>detaches</em> the pod by moving its label {@code pod-template-hash} into an
 *       annotation. The ReplicaSet starts another pod, while the old pod stays in its Services. The
 *       same write makes the Deployment the pod's controller, so that nothing else adopts the pod,
 *       and PodDisruptionBudgets and garbage collection keep working.
 *   <li>If the replacement is ready first, the step deletes the old pod, which never gets a new
 *       request again.
 *   <li>If the old pod works first, the step deletes the replacement, provided that it is still not
 *       ready, and <em>reattaches</em> the old pod.
 * </ol>
 */
public final class PodReplacement {
  public static final String HASH_LABEL = "pod-template-hash";
  public static final String HASH_ANNOTATION = "kserf.io/pod-template-hash";

  /** Names the SerfHealing that has detached a pod. Other healings leave the pod to that one. */
  public static final String HEALING_ANNOTATION = "kserf.io/detached-by";

  private static final Pattern HASH = Pattern.compile("[a-z0-9]{1,63}");

  private static final int MAX_MESSAGE_LENGTH = 500;

  private PodReplacement() {}

  /** The objects that the rules read besides the pod. */
  public interface Workloads {
    Optional<ReplicaSet> replicaSetOf(Pod pod);

    Optional<ReplicaSet> replicaSet(String namespace, String name);

    Optional<Deployment> deploymentOf(Pod pod);

    Replicas replicasOf(ReplicaSet replicaSet);

    /** Returns nothing if the namespace has too many Services to read. */
    Optional<List<Service>> servicesIn(String namespace);
  }

  /** Counts the pods of a ReplicaSet and of its Deployment, in bounded memory. */
  public static final class Replicas {
    private final ReplicaSet replicaSet;
    private final StepRequest request;

    /** Whether a pod of the Deployment, of any revision, is ready on a node that is not lost. */
    private boolean hasWorkingPod;

    /** The number of new pods that the ReplicaSet wants, and that do not work yet. */
    private int awaited;

    /** The new pods of the ReplicaSet that do not work yet. */
    private final List<Pod> pending = new ArrayList<>();

    public Replicas(ReplicaSet replicaSet, StepRequest request) {
      this.replicaSet = replicaSet;
      this.request = request;
      awaited = replicaSet.getSpec().getReplicas();
    }

    /** Counts a pod of the ReplicaSet's namespace. */
    public void add(Pod pod) {
      var controller = Pods.controllerOf(pod);
      if (!Pods.isActive(pod) || controller.isEmpty() || !isRevision(controller.get())) {
        return;
      }
      var node = Objects.requireNonNullElse(pod.getSpec().getNodeName(), "");
      boolean works = Pods.isReady(pod) && !request.lostNodes().contains(node);
      hasWorkingPod |= works;
      if (!Pods.isControlledBy(pod, replicaSet)) {
        return;
      }
      if ((works && isAvailable(pod)) || Pods.isOlderThan(pod, request.healing())) {
        awaited--;
      } else if (pending.size() < TenantLimits.PODS_PER_NODE) {
        pending.add(pod);
      }
    }

    /** Says why the first new pod does not work, or that there is none. */
    private String describePending() {
      if (!pending.isEmpty()) {
        return "pod "
            + ResourceNames.pathOf(pending.getFirst())
            + " "
            + obstacleOf(pending.getFirst());
      }
      var missing =
          "ReplicaSet %s has not created a new pod yet".formatted(ResourceNames.pathOf(replicaSet));
      if (replicaSet.getStatus() != null) {
        for (var condition : replicaSet.getStatus().getConditions()) {
          if ("ReplicaFailure".equals(condition.getType())) {
            return missing + ": " + shorten(condition.getMessage());
          }
        }
      }
      return missing;
    }

    private String obstacleOf(Pod pod) {
      var node = pod.getSpec().getNodeName();
      if (node != null) {
        return request.lostNodes().contains(node)
            ? "is bound to the lost node %s: check its tolerations and its affinity".formatted(node)
            : "is not available yet on node " + node;
      }
      for (var condition : pod.getStatus().getConditions()) {
        if ("PodScheduled".equals(condition.getType())) {
          return "cannot be scheduled: " + shorten(condition.getMessage());
        }
      }
      return "has not been scheduled yet";
    }

    private static String shorten(@Nullable String message) {
      var text = Objects.toString(message, "");
      return text.length() <= MAX_MESSAGE_LENGTH
          ? text
          : text.substring(0, MAX_MESSAGE_LENGTH) + "...";
    }

    /**
     * A new pod may crash soon after its start, so the old pod is kept for {@code minReadySeconds}.
     * That wait ends when the node is back, because both pods would then serve.
     */
    private boolean isAvailable(Pod pod) {
      var seconds = replicaSet.getSpec().getMinReadySeconds();
      return seconds == null
          || request.isNodeBack()
          || Pods.isReadySince(pod, request.clock().instant().minusSeconds(seconds));
    }

    /** The names of a Deployment's ReplicaSets differ only in the hash at their end. */
    private boolean isRevision(OwnerReference controller) {
      return controller.getKind().equals("ReplicaSet")
          && withoutHash(controller.getName())
              .equals(withoutHash(ResourceNames.nameOf(replicaSet)));
    }

    private static String withoutHash(String name) {
      return name.substring(0, name.lastIndexOf('-') + 1);
    }
  }

  /**
   * Returns why a pod is not replaced now. A replacement costs the old pod's memory and may preempt
   * another pod, so only a Deployment that has lost its service gets one at once.
   */
  public static Optional<SkipReason> reasonToSkip(
      Pod pod, Workloads workloads, StepRequest request) {
    var step = Objects.requireNonNull(request.step().replacePods());
    var objection =
        PodConsent.objectionToMove(
            pod, () -> workloads.deploymentOf(pod), step.deleteEmptyDirData());
    if (objection.isPresent()) {
      return objection;
    }
    var hash = pod.getMetadata().getLabels().getOrDefault(HASH_LABEL, "");
    if (!HASH.matcher(hash).matches() || workloads.deploymentOf(pod).isEmpty()) {
      return Optional.of(SkipReason.NO_DEPLOYMENT);
    }
    if (!Pods.isOlderThan(pod, request.healing())) {
      return Optional.of(SkipReason.NEW_POD);
    }
    if (request.downFor().orElseThrow().compareTo(Durations.parse(step.otherPodsAfter())) < 0) {
      var replicaSet = workloads.replicaSetOf(pod).orElseThrow();
      if (!Pods.hasReadyContainers(pod) || workloads.replicasOf(replicaSet).hasWorkingPod) {
        return Optional.of(SkipReason.NOT_URGENT);
      }
    }
    var services = workloads.servicesIn(pod.getMetadata().getNamespace());
    if (services.isEmpty()) {
      return Optional.of(SkipReason.NAMESPACE_TOO_LARGE);
    }
    // The command kubectl expose pod creates such a Service.
    if (services.get().stream()
        .anyMatch(service -> hash.equals(service.getSpec().getSelector().get(HASH_LABEL)))) {
      return Optional.of(SkipReason.SERVICE_SELECTS_HASH);
    }
    return Optional.empty();
  }

  /**
   * Whether a detached pod is deleted, because its replacement works, its ReplicaSet has shrunk, or
   * it has failed. A ReplicaSet keeps one detached pod for each new pod that it still awaits, and
   * keeps all of them while its Deployment has no working pod.
   *
   * @param detached all pods that the healing has detached, those to keep first
   */
  public static boolean isReplaced(Pod pod, List<Pod> detached, Workloads workloads) {
    var replicaSet = workloads.replicaSetOf(pod);
    if (!Pods.isActive(pod)
        || replicaSet.isEmpty()
        || replicaSet.get().getSpec().getReplicas() == 0) {
      return true;
    }
    var replicas = workloads.replicasOf(replicaSet.get());
    return replicas.hasWorkingPod && rankOf(pod, detached, replicaSet.get()) >= replicas.awaited;
  }

  /** Returns the new pod that is starting in place of a detached pod, if it exists yet. */
  public static Optional<Pod> startingReplacementOf(
      Pod pod, List<Pod> detached, Workloads workloads) {
    var replicaSet = workloads.replicaSetOf(pod).orElseThrow();
    return workloads.replicasOf(replicaSet).pending.stream()
        .filter(it -> !Pods.isReady(it))
        .skip(rankOf(pod, detached, replicaSet))
        .findFirst();
  }

  /**
   * Returns the replacements that do not work yet, sorted by name. The status remembers their
   * ReplicaSets, because a fence or Kubernetes may delete an old pod first.
   *
   * @param justDetached the pods that were detached after {@code workloads} was read
   */
  public static List<PendingReplacement> pending(
      SerfHealing healing, List<Pod> detached, Collection<Pod> justDetached, Workloads workloads) {
    var replicaSets = new ArrayList<ReplicaSet>();
    for (var known : healing.statusOrEmpty().pendingReplacements()) {
      workloads.replicaSet(known.namespace(), known.replicaSet()).ifPresent(replicaSets::add);
    }
    for (var pod : detached) {
      workloads.replicaSetOf(pod).ifPresent(replicaSets::add);
    }
    var messages = new TreeMap<ReplicaSet, String>(Comparator.comparing(ResourceNames::pathOf));
    for (var replicaSet : replicaSets) {
      var replicas = workloads.replicasOf(replicaSet);
      if (replicas.awaited > 0) {
        messages.put(replicaSet, replicas.describePending());
      }
    }
    for (var pod : justDetached) {
      messages.put(
          workloads.replicaSetOf(pod).orElseThrow(),
          "a replacement for pod %s has just been requested".formatted(ResourceNames.pathOf(pod)));
    }
    return messages.entrySet().stream()
        .map(
            it ->
                new PendingReplacement(
                    it.getKey().getMetadata().getNamespace(),
                    ResourceNames.nameOf(it.getKey()),
                    it.getValue()))
        .toList();
  }

  private static int rankOf(Pod pod, List<Pod> detached, ReplicaSet replicaSet) {
    return detached.stream()
        .filter(it -> Pods.isActive(it) && it.hasOwnerReferenceFor(replicaSet))
        .toList()
        .indexOf(pod);
  }

  /** Whether a detached pod that is not {@linkplain #isReplaced replaced} is reattached now. */
  public static boolean worksAgain(Pod pod, StepRequest request) {
    return request.isNodeBack() && Pods.isReady(pod);
  }

  /** A forged annotation that could never be restored as a label is ignored. */
  public static boolean isDetached(Pod pod) {
    return HASH.matcher(annotation(pod, HASH_ANNOTATION)).matches()
        && !pod.getMetadata().getLabels().containsKey(HASH_LABEL);
  }

  public static boolean isDetachedBy(Pod pod, SerfHealing healing) {
    return isDetached(pod)
        && annotation(pod, HEALING_ANNOTATION).equals(ResourceNames.nameOf(healing));
  }

  /** Returns a strategic merge patch. */
  public static ObjectNode detach(Pod pod, Deployment deployment, SerfHealing healing) {
    var patch = patchOf(pod);
    patch.withObject("/metadata/labels").putNull(HASH_LABEL);
    patch
        .withObject("/metadata/annotations")
        .put(HASH_ANNOTATION, pod.getMetadata().getLabels().get(HASH_LABEL))
        .put(HEALING_ANNOTATION, ResourceNames.nameOf(healing));
    addOwner(patch, Pods.controllerOf(pod).orElseThrow().getUid()).put("controller", false);
    addOwner(patch, deployment.getMetadata().getUid())
        .put("apiVersion", deployment.getApiVersion())
        .put("kind", deployment.getKind())
        .put("name", ResourceNames.nameOf(deployment))
        .put("controller", true);
    return patch;
  }

  /** Returns the strategic merge patch that undoes {@link #detach}. */
  public static ObjectNode reattach(Pod pod, ReplicaSet replicaSet) {
    var patch = patchOf(pod);
    patch.withObject("/metadata/labels").put(HASH_LABEL, annotation(pod, HASH_ANNOTATION));
    patch.withObject("/metadata/annotations").putNull(HASH_ANNOTATION).putNull(HEALING_ANNOTATION);
    addOwner(patch, replicaSet.getMetadata().getUid()).put("controller", true);
    for (var owner : pod.getMetadata().getOwnerReferences()) {
      if (owner.getKind().equals("Deployment")) {
        addOwner(patch, owner.getUid()).put("$patch", "delete");
      }
    }
    return patch;
  }

  /** The version keeps a late duplicate of the request from undoing a later decision. */
  private static ObjectNode patchOf(Pod pod) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch
        .putObject("metadata")
        .put("uid", pod.getMetadata().getUid())
        .put("resourceVersion", pod.getMetadata().getResourceVersion());
    return patch;
  }

  private static ObjectNode addOwner(ObjectNode patch, String uid) {
    return patch.withArray("/metadata/ownerReferences").addObject().put("uid", uid);
  }

  private static String annotation(Pod pod, String key) {
    return pod.getMetadata().getAnnotations().getOrDefault(key, "");
  }
}
