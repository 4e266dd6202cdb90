package io.kserf.operator.healing.policy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.healing.actions.traffic.NodeConditions;
import io.kserf.healing.evidence.ReportedCondition;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Writes the node conditions that {@link NodeConditions} decides. Thread-safe. */
public final class NodeConditionWriter {
  /** Limits concurrent writes for healthy nodes, because many controllers watch all nodes. */
  private final Semaphore permits = new Semaphore(8, true);

  private final KubernetesClient client;
  private final Clock clock;

  public NodeConditionWriter(KubernetesClient client, Clock clock) {
    this.client = client;
    this.clock = clock;
  }

  /** Does what {@link NodeConditions.Writer} describes, and blocks meanwhile. */
  public Optional<String> write(Node watched, ReportedCondition value) {
    if (value.equals(ReportedCondition.NODE_DOWN)
        || value.type().equals(ReportedCondition.DEGRADED)) {
      return send(watched, value);
    }
    permits.acquireUninterruptibly();
    try {
      return send(watched, value);
    } finally {
      permits.release();
    }
  }

  private Optional<String> send(Node watched, ReportedCondition value) {
    try {
      // The watch may be late.
      var node = UrgentRequests.send(client.nodes().withName(watched.getMetadata().getName())::get);
      if (node != null && ResourceNames.isSame(node, watched) && !value.isOn(node)) {
        var status = client.nodes().resource(node).subresource("status");
        UrgentRequests.send(
            () -> status.patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch(value, node)));
      }
      return Optional.empty();
    } catch (RuntimeException e) { // The client also throws when the operator is stopping.
      return Optional.of(
          "condition %s cannot be written: %s".formatted(value.type(), ApiServerErrors.of(e)));
    }
  }

  private String patch(ReportedCondition value, Node node) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").put("uid", node.getMetadata().getUid());
    var condition =
        patch.putObject("status").putArray("conditions").addObject().put("type", value.type());
    if (value.isAbsent()) {
      condition.put("$patch", "delete");
      return patch.toString();
    }
    var now = Instant.now(clock).truncatedTo(ChronoUnit.SECONDS).toString();
    condition
        .put("status", value.status())
        .put("reason", value.reason())
        .put("message", value.message())
        .put("lastHeartbeatTime", now);
    if (!ReportedCondition.of(node, value.type()).status().equals(value.status())) {
      condition.put("lastTransitionTime", now);
    }
    return patch.toString();
  }
}
