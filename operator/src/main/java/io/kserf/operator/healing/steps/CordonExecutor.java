package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.operator.common.util.Durations;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Cordons a node after the cluster was notified and had time to react. */
final class CordonExecutor implements StepExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(CordonExecutor.class);

  /**
   * Until this long after the drain delay, the cluster is notified before the node is cordoned.
   * After that the node is cordoned without a new notification, because a notification that hangs
   * would make the evidence outdated.
   */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

  private final KubernetesClient client;

  private final NodeMarkExecutor nodes;

  CordonExecutor(KubernetesClient client) {
    this.client = client;

    this.nodes = new NodeMarkExecutor(client);
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var notice = Durations.parse(request.healing().getSpec().announce().delay());
    var cordonAt = request.startTime().plus(notice);
    if (request.clock().instant().isBefore(cordonAt.plus(LONGEST_WAIT))) {
      new DrainAnnouncer(request.healing().getSpec().clusterRef(), client, LOG::warn)
          .sendDrain(request.node());
    }
    return request.clock().instant().isBefore(cordonAt)
        ? new StepOutcome.Postponed(
            "the cluster was notified; the node is cordoned after %d s"
                .formatted(notice.toSeconds()))
        : nodes.execute(request);
  }

  @Override
  public StepOutcome undo(StepRequest request) {
    var outcome = nodes.undo(request);
    if (outcome instanceof StepOutcome.Completed
        && NodeMarkExecutor.readNode(request, client)
            .filter(node -> !NodeMarks.of(node).isDrained())
            .isPresent()) {
      // DrainAnnouncer.sendChanges misses a node that was announced but never cordoned.
      new DrainAnnouncer(request.healing().getSpec().clusterRef(), client, LOG::warn)
          .sendUndrain(request.node());
    }
    return outcome;
  }
}
