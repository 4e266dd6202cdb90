package io.kserf.operator.healing.traffic;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.operator.healing.diagnosis.GrayFailure;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.traffic.NodeConditions.Report;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/** Writes the node conditions that the core decides. Thread-safe. */
public final class NodeConditionWriter {
  /** Limits concurrent writes for healthy nodes, because many controllers watch all nodes. */
  private final Semaphore permits = new Semaphore(8, true);

  private final KubernetesClient client;
  private final Clock clock;

  public NodeConditionWriter(KubernetesClient client, Clock clock) {
    this.client = client;
    this.clock = clock;
  }

  /** An empty status removes the condition. */
  private record Value(String type, String status, String reason, String message) {}

  /** Does what {@link NodeConditions.Writer} describes, and blocks meanwhile. */
  public Optional<String> write(Node watched, Report report) {
    int needed = report == Report.NODE_DOWN ? 0 : 1;
    if (needed > 0) {
      permits.acquireUninterruptibly();
    }
    try {
      return write(
          watched,
          new Value(NodeConditions.TYPE, report.status, report.reason, report.message),
          report::isOn);
    } finally {
      permits.release(needed);
    }
  }

  /** Does what {@link DegradedConditions.Writer} describes, and blocks meanwhile. */
  public Optional<String> writeDegraded(Node watched, Optional<GrayFailure> failure) {
    var type = NodeHealth.DEGRADED_CONDITION;
    return write(
        watched,
        failure
            .map(it -> new Value(type, "True", Json.nameOf(it.kind()), it.message()))
            .orElse(new Value(type, "", "", "")),
        _ -> false);
  }

  private Optional<String> write(Node watched, Value value, Predicate<Node> isCurrent) {
    try {
      // The watch may be late.
      var node = UrgentRequests.send(client.nodes().withName(watched.getMetadata().getName())::get);
      if (node != null
          && node.getMetadata().getUid().equals(watched.getMetadata().getUid())
          && !isCurrent.test(node)) {
        var status = client.nodes().resource(node).subresource("status");
        UrgentRequests.send(
            () -> status.patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch(value, node)));
      }
      return Optional.empty();
    } catch (RuntimeException e) { // The client also throws when the operator is stopping.
      return Optional.of(
          "condition %s cannot be written: %s".formatted(value.type, ApiServerErrors.of(e)));
    }
  }

  private String patch(Value value, Node node) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").put("uid", node.getMetadata().getUid());
    var condition =
        patch.putObject("status").putArray("conditions").addObject().put("type", value.type);
    if (value.status.isEmpty()) {
      condition.put("$patch", "delete");
      return patch.toString();
    }
    var now = Instant.now(clock).truncatedTo(ChronoUnit.SECONDS).toString();
    condition
        .put("status", value.status)
        .put("reason", value.reason)
        .put("message", value.message)
        .put("lastHeartbeatTime", now);
    if (NodeConditions.condition(node, value.type)
        .filter(present -> value.status.equals(present.getStatus()))
        .isEmpty()) {
      condition.put("lastTransitionTime", now);
    }
    return patch.toString();
  }
}
