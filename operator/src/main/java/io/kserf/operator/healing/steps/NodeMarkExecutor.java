package io.kserf.operator.healing.steps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.common.Toleration;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.HealingStep.NodeTaint;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.cluster.workload.ClusterNode;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes the steps that change a Node object: taints and cordons. Each step reads the node, and
 * writes only if no other client has written in between. Undoing reverts only changes that this
 * healing has made and that are still in place.
 */
public final class NodeMarkExecutor implements StepExecutor {
  private static final HealingStep CORDON = HealingStep.of(new HealingStep.Cordon());

  /** The taint that Kubernetes defines for a node that was not shut down gracefully. */
  static final NodeTaint OUT_OF_SERVICE =
      new NodeTaint(
          "node.kubernetes.io/out-of-service", "nodeshutdown", Toleration.Effect.NO_EXECUTE);

  private static final HealingStep RELEASE = HealingStep.of(new HealingStep.OutOfService(true));

  /**
   * An annotation that records the node's boot ID at the time when its pods and volumes were
   * released.
   */
  private static final String BOOT_ID = "healing.kserf.io/boot-id";

  /**
   * Some tools write back a node's whole list of taints without an optimistic lock. So a taint that
   * changes this soon after the healing's own write was overwritten by mistake, whereas a later
   * change is deliberate.
   */
  private static final Duration OVERWRITE_WINDOW = Duration.ofSeconds(5);

  /**
   * How late an overwritten taint is still restored, if the API server or this operator is slow.
   */
  private static final Duration RESTORE_WINDOW = Duration.ofMinutes(1);

  private final KubernetesClient client;

  public NodeMarkExecutor(KubernetesClient client) {
    this.client = client;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    try {
      return executeNow(request);
    } catch (KubernetesClientException e) {
      return e.getCode() == HttpURLConnection.HTTP_CONFLICT
          ? new StepOutcome.Running(refusal(e))
          : new StepOutcome.Retry(refusal(e));
    }
  }

  /**
   * Retries without a time limit, because a healing's taint or cordon must not stay on a healthy
   * node.
   */
  @Override
  public StepOutcome undo(StepRequest request) {
    try {
      return undoNow(request);
    } catch (KubernetesClientException e) {
      return new StepOutcome.Postponed(refusal(e));
    }
  }

  private static String refusal(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_CONFLICT
        ? "another client wrote to the node at the same time"
        : ApiServerErrors.of(e);
  }

  private StepOutcome executeNow(StepRequest request) {
    var node = request.readNode(client);
    if (node.isEmpty()) {
      return new StepOutcome.Postponed("the node is gone");
    }
    var annotation = AppliedStepsAnnotation.of(request.healing(), node.get());
    if (annotation.has(request.step())) {
      return StepOutcome.completed(StepState.DONE);
    }
    if (exists(changeOf(request.step()), node.get())) {
      return new StepOutcome.Completed(
          StepState.ALREADY_PRESENT,
          "the node had this taint or cordon before, so it will not be removed");
    }
    if (request.isOutdated()) {
      return StepRequest.OUTDATED;
    }
    var change = stepChange(request.step(), node.get(), annotation.with(request.step()));
    return UrgentRequests.send(
        () -> {
          if (!request.leadership().isExclusive()) {
            return StepRequest.OUTDATED; // An earlier attempt has taken too long.
          }
          send(change, node.get());
          return StepOutcome.completed(StepState.DONE);
        });
  }

  private StepOutcome undoNow(StepRequest request) {
    var node = request.readNode(client);
    if (node.isEmpty()) {
      return new StepOutcome.Completed(StepState.REVERTED, "the node is gone");
    }
    var annotation = AppliedStepsAnnotation.of(request.healing(), node.get());
    if (!annotation.has(request.step())) {
      return StepOutcome.completed(StepState.REVERTED);
    }
    if (isOurs(changeOf(request.step()), node.get())) {
      var reasonToKeep = reasonToKeep(request.step(), node.get());
      if (reasonToKeep.isPresent()) {
        writeAnnotation(node.get(), annotation.without(request.step()));
        return new StepOutcome.Completed(
            StepState.REVERTED, "the node stays cordoned: " + reasonToKeep.get());
      }
      patch(request.step(), node.get(), annotation.without(request.step()));
      return StepOutcome.completed(StepState.REVERTED);
    }
    writeAnnotation(node.get(), annotation.without(request.step()));
    return new StepOutcome.Completed(
        StepState.REVERTED, "a user or another tool has already undone or changed the step");
  }

  /** Why another tool relies on the cordon; empty for taints, and if none does. */
  private Optional<String> reasonToKeep(HealingStep step, Node node) {
    return step.action() instanceof HealingStep.Cordon
        ? NodeExemption.requiringCordon(node).or(() -> new MachineExecutor(client).deletionOf(node))
        : Optional.empty();
  }

  /**
   * Reacts to changes that other clients have made to the node. If a user has uncordoned the node,
   * a later cordon no longer belongs to this healing. If a client has overwritten a taint, or
   * restored one that was undone, the taint is corrected.
   *
   * @param watched the node as the watch last saw it
   * @throws KubernetesClientException if another client writes to the node at the same time
   */
  public void followChanges(SerfHealing healing, Node watched, Instant now) {
    Supplier<Optional<Node>> current =
        () ->
            read(watched.getMetadata().getName())
                .filter(node -> node.getMetadata().getUid().equals(healing.getSpec().node().uid()));
    if (isUncordonedByUser(healing, watched)) {
      current
          .get()
          .filter(node -> isUncordonedByUser(healing, node))
          .ifPresent(
              node ->
                  writeAnnotation(node, AppliedStepsAnnotation.of(healing, node).without(CORDON)));
    }
    var progress = healing.getStatus().steps();
    for (int i = 0; i < progress.size(); i++) {
      var step = healing.getSpec().steps().get(i);
      var writtenAt = progress.get(i).operationStartTime();
      if (writtenAt != null
          && now.isBefore(writtenAt.plus(RESTORE_WINDOW))
          && isTaintChanged(healing, step, progress.get(i).state(), watched)) {
        var state = progress.get(i).state();
        current
            .get()
            .filter(
                node ->
                    isTaintChanged(healing, step, state, node)
                        && lastChangeOfTaints(node, now).isBefore(writtenAt.plus(OVERWRITE_WINDOW)))
            .ifPresent(node -> patch(step, node, AppliedStepsAnnotation.of(healing, node)));
      }
    }
  }

  /** Whether the taint of a step is not as the healing left it. */
  private static boolean isTaintChanged(
      SerfHealing healing, HealingStep step, StepState state, Node node) {
    boolean isApplied = AppliedStepsAnnotation.of(healing, node).has(step);
    return (isApplied || state == StepState.REVERTED)
        && taintOf(step).filter(taint -> isApplied != isOurs(taint, node)).isPresent();
  }

  /**
   * Returns when a client last wrote the node's taints. The API server keeps no time for an empty
   * list. That case counts as changed now, so that a removed taint is not restored when in doubt.
   */
  private static Instant lastChangeOfTaints(Node node, Instant now) {
    return node.getMetadata().getManagedFields().stream()
        .filter(
            written ->
                written.getFieldsV1().getAdditionalProperties().get("f:spec")
                        instanceof Map<?, ?> spec
                    && spec.containsKey("f:taints"))
        .map(written -> Instant.parse(written.getTime()))
        .max(Comparator.naturalOrder())
        .orElse(now);
  }

  private static boolean isUncordonedByUser(SerfHealing healing, Node node) {
    return !isCordoned(node) && AppliedStepsAnnotation.of(healing, node).has(CORDON);
  }

  /** Updates the annotation of a node, and changes nothing else. */
  private void writeAnnotation(Node node, AppliedStepsAnnotation annotation) {
    UrgentRequests.send(() -> send(change(node, annotation), node));
  }

  private Optional<Node> read(String name) {
    return Optional.ofNullable(client.nodes().withName(name).get());
  }

  /** The taint that a step adds; empty if it adds none. */
  public static Optional<NodeTaint> taintOf(HealingStep step) {
    return changeOf(step) instanceof NodeTaint taint ? Optional.of(taint) : Optional.empty();
  }

  /** The change that a step makes to a node: {@code outOfService} is a taint, too. */
  private static HealingStep.Action changeOf(HealingStep step) {
    return step.action() instanceof HealingStep.OutOfService ? OUT_OF_SERVICE : step.action();
  }

  /** Whether the taint or cordon exists already, even if another client made it. */
  private static boolean exists(HealingStep.Action action, Node node) {
    return switch (action) {
      case NodeTaint taint -> find(taint, node).isPresent();
      default -> isCordoned(node);
    };
  }

  /** Whether the taint or cordon is still as this healing made it. */
  private static boolean isOurs(HealingStep.Action action, Node node) {
    return switch (action) {
      case NodeTaint wanted ->
          find(wanted, node)
              .filter(taint -> valueOf(taint.getValue()).equals(valueOf(wanted.value())))
              .isPresent();
      default -> isCordoned(node);
    };
  }

  static boolean isCordoned(Node node) {
    return Boolean.TRUE.equals(node.getSpec().getUnschedulable());
  }

  private static Optional<Taint> find(NodeTaint wanted, Node node) {
    return node.getSpec().getTaints().stream().filter(taint -> isSame(wanted, taint)).findFirst();
  }

  /** A node has no two taints of one key and effect. */
  private static boolean isSame(NodeTaint wanted, Taint taint) {
    return wanted.key().equals(taint.getKey()) && wanted.effect().text().equals(taint.getEffect());
  }

  private static String valueOf(@Nullable String value) {
    return Objects.requireNonNullElse(value, "");
  }

  /**
   * Writes the annotation and the change that it records in one request: makes the change if the
   * annotation lists the step, and reverts it otherwise.
   */
  private void patch(HealingStep step, Node node, AppliedStepsAnnotation annotation) {
    UrgentRequests.send(() -> send(stepChange(step, node, annotation), node));
  }

  private Node send(ObjectNode change, Node node) {
    return client
        .nodes()
        .resource(node)
        .patch(PatchContext.of(PatchType.JSON_MERGE), change.toString());
  }

  private ObjectNode stepChange(HealingStep step, Node node, AppliedStepsAnnotation annotation) {
    boolean isApplied = annotation.has(step);
    var change = change(node, annotation);
    var spec = change.putObject("spec");
    switch (changeOf(step)) {
      case NodeTaint taint -> spec.set("taints", taints(taint, node, isApplied));
      default -> {
        if (isApplied) {
          spec.put("unschedulable", true);
        } else {
          spec.putNull("unschedulable");
        }
      }
    }
    return change;
  }

  /** Returns a patch that the API server rejects if the node has changed since it was read. */
  private static ObjectNode change(Node node, AppliedStepsAnnotation annotation) {
    var change = JsonNodeFactory.instance.objectNode();
    var metadata = change.putObject("metadata");
    metadata.put("resourceVersion", node.getMetadata().getResourceVersion());
    metadata
        .putObject("annotations")
        .put(annotation.key(), annotation.text())
        .put(
            BOOT_ID,
            annotation.has(RELEASE)
                ? bootIdAtRelease(node).orElse(ClusterNode.bootId(node))
                : null);
    return change;
  }

  private static Optional<String> bootIdAtRelease(Node node) {
    return Optional.ofNullable(node.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(BOOT_ID));
  }

  /** Whether the machine has kept running since its pods and volumes were released. */
  static boolean ranSinceRelease(Node node) {
    return bootIdAtRelease(node)
        .filter(id -> !id.isEmpty() && id.equals(ClusterNode.bootId(node)))
        .isPresent();
  }

  private JsonNode taints(NodeTaint wanted, Node node, boolean isApplied) {
    var taints = new ArrayList<>(node.getSpec().getTaints());
    taints.removeIf(taint -> isSame(wanted, taint));
    if (isApplied) {
      taints.add(
          new TaintBuilder()
              .withKey(wanted.key())
              .withValue(wanted.value())
              .withEffect(wanted.effect().text())
              .build());
    }
    return json(taints);
  }

  private JsonNode json(List<?> list) {
    return client.getKubernetesSerialization().convertValue(list, JsonNode.class);
  }
}
