package io.kserf.operator.healing.steps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.permission.NodeExemption;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the steps that change {@link NodeMarks}. Each step reads the node, and writes only if no
 * other client has written in between.
 */
public final class NodeMarkExecutor implements StepExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMarkExecutor.class);

  private static final StepOutcome GONE =
      new StepOutcome.Completed(StepPhase.REVERTED, "the node is gone");

  private final KubernetesClient client;

  public NodeMarkExecutor(KubernetesClient client) {
    this.client = client;
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    try {
      var node = readNode(request, client).orElse(null);
      if (node == null) {
        return new StepOutcome.Postponed(GONE.detail());
      }
      return apply(NodeMarks.of(node).execute(request), node, request.mayAct());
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
      var node = readNode(request, client).orElse(null);
      if (node == null) {
        return GONE;
      }
      var change = NodeMarks.of(node).undo(request, () -> reasonToKeepCordon(node));
      return apply(change, node, () -> true);
    } catch (KubernetesClientException e) {
      return new StepOutcome.Postponed(refusal(e));
    }
  }

  private Optional<String> reasonToKeepCordon(Node node) {
    return NodeExemption.requiringCordon(node)
        .or(() -> new MachineExecutor(client).deletionOf(node));
  }

  private static String refusal(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_CONFLICT
        ? "another client wrote to the node at the same time"
        : ApiServerErrors.of(e);
  }

  /**
   * @param maySend is checked before each attempt, because an earlier one may have taken long
   */
  private StepOutcome apply(NodeMarks.Change change, Node node, BooleanSupplier maySend) {
    return UrgentRequests.send(
        () -> {
          if (!maySend.getAsBoolean()) {
            return StepRequest.OUTDATED;
          }
          write(change.marks(), node);
          return change.outcome();
        });
  }

  /**
   * Writes {@link NodeMarks#correctedFor}.
   *
   * @param watched the node as the watch last saw it
   * @throws KubernetesClientException if another client writes to the node at the same time
   */
  public void followChanges(SerfHealing healing, Node watched, Instant now) {
    var marks = NodeMarks.of(watched);
    if (!marks.correctedFor(healing, null, now).equals(marks)
        && client.nodes().withName(watched.getMetadata().getName()).get() instanceof Node node
        && ResourceNames.isSame(node, watched)) {
      var corrected = NodeMarks.of(node).correctedFor(healing, lastChangeOfTaints(node, now), now);
      UrgentRequests.send(() -> write(corrected, node));
      if (!corrected.taints().equals(node.getSpec().getTaints())) {
        LOG.info(
            "SerfHealing {}: node {}: another client had overwritten the taints, so they were corrected",
            ResourceNames.nameOf(healing),
            ResourceNames.nameOf(node));
      }
    }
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

  /** Sends the differences, if any. The request fails if the node has changed since it was read. */
  public Node write(NodeMarks marks, Node node) {
    var before = NodeMarks.of(node);
    if (marks.equals(before)) {
      return node;
    }
    var patch = JsonNodeFactory.instance.objectNode();
    var annotations =
        patch
            .putObject("metadata")
            .put("resourceVersion", node.getMetadata().getResourceVersion())
            .putObject("annotations");
    Stream.concat(before.annotations().keySet().stream(), marks.annotations().keySet().stream())
        .filter(key -> key.startsWith(NodeExemption.APPLIED_STEPS_PREFIX))
        .forEach(key -> annotations.put(key, marks.annotations().get(key)));
    var spec = patch.putObject("spec");
    if (!marks.taints().equals(before.taints())) {
      spec.set(
          "taints",
          client.getKubernetesSerialization().convertValue(marks.taints(), JsonNode.class));
    }
    if (marks.isCordoned() != before.isCordoned()) {
      spec.put("unschedulable", marks.isCordoned() ? Boolean.TRUE : null);
    }
    return client
        .nodes()
        .resource(node)
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
  }

  /** Reads the healing's Node; empty if it was deleted, or if another Node has its name. */
  static Optional<Node> readNode(StepRequest request, KubernetesClient client) {
    var node = request.healing().getSpec().node();
    return Optional.ofNullable(UrgentRequests.send(client.nodes().withName(node.name())::get))
        .filter(found -> found.getMetadata().getUid().equals(node.uid()));
  }
}
