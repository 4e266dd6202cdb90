package io.kserf.operator.healing.traffic;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.MemberState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the node condition {@value #TYPE}, on which other tools act. The condition is True while a
 * node is healthy, Unknown after it has shut down, and False once all evidence of a policy shows
 * that the node is down. In between it keeps its value. It is removed from nodes on which no policy
 * reports. The policy's limits do not apply. Thread-safe.
 */
public final class NodeConditionReporter {
  public static final String TYPE = "SerfReachable";

  private static final Logger LOG = LoggerFactory.getLogger(NodeConditionReporter.class);

  /** After a refusal, a node is not written for this long. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** Limits concurrent writes for healthy nodes, because many controllers watch all nodes. */
  private final Semaphore permits = new Semaphore(8, true);

  private final KubernetesClient client;
  private final Clock clock;

  /** The names of the nodes that each policy considers down, by the UID of the policy. */
  private final Map<String, Set<String>> downByPolicy = new ConcurrentHashMap<>();

  private final Set<String> underWay = ConcurrentHashMap.newKeySet();
  private final Map<String, String> problems = new ConcurrentHashMap<>();

  public NodeConditionReporter(KubernetesClient client, Clock clock) {
    this.client = client;
    this.clock = clock;
  }

  /** The values of the condition. */
  private enum Report {
    NODE_DOWN(
        "False", "NodeDown", "all evidence of a SerfHealingPolicy shows that the node is down"),
    AGENT_DOWN("True", "AgentDown", "the node is alive, but its agent is not"),
    REBOOTING("Unknown", "Rebooting", "the node has shut down, and may come back"),
    MEMBER_ALIVE("True", "MemberAlive", "the node's member is alive"),
    /** The node has no such condition. */
    NONE("", "", "");

    private final String status;
    private final String reason;
    private final String message;

    Report(String status, String reason, String message) {
      this.status = status;
      this.reason = reason;
      this.message = message;
    }

    boolean isOn(Node node) {
      return condition(node)
          .map(present -> status.equals(present.getStatus()) && reason.equals(present.getReason()))
          .orElse(this == NONE);
    }

    /** Empty if the node's state is not certain, or if it never had an agent. */
    static Optional<Report> of(NodeHealth health) {
      if (health.diagnosis() == Diagnosis.NODE_DOWN) {
        return Optional.of(NODE_DOWN);
      }
      if (health.member() == MemberState.ALIVE && health.upSince().isPresent()) {
        return Optional.of(MEMBER_ALIVE);
      }
      if (health.diagnosis() == Diagnosis.REBOOTING) {
        return Optional.of(REBOOTING).filter(_ -> !NODE_DOWN.isOn(health.node()));
      }
      // An answer from the kernel alone does not clear the condition of a node that was reported
      // down or rebooting.
      boolean isAlive =
          NODE_DOWN.isOn(health.node()) || REBOOTING.isOn(health.node())
              ? health.upSince().isPresent()
              : health.diagnosis() == Diagnosis.AGENT_DOWN;
      return Optional.of(AGENT_DOWN).filter(_ -> isAlive);
    }
  }

  /**
   * Starts writing the conditions that are outdated, without waiting for the writes.
   *
   * @return whether any condition had to be written
   */
  public boolean report(SerfHealingPolicy policy, List<NodeHealth> findings) {
    var uid = policy.getMetadata().getUid();
    if (!reports(policy) || NodeExemption.isPaused(policy)) {
      downByPolicy.remove(uid);
      return false;
    }
    downByPolicy.put(
        uid,
        findings.stream()
            .filter(node -> node.diagnosis() == Diagnosis.NODE_DOWN)
            .map(NodeHealth::name)
            .collect(Collectors.toSet()));
    boolean hasChanges = false;
    for (var node : findings) {
      // Policies may require different evidence. If any policy considers the node down, that
      // verdict wins.
      var report =
          Report.of(node)
              .filter(
                  own ->
                      own == Report.NODE_DOWN
                          || downByPolicy.values().stream()
                              .noneMatch(down -> down.contains(node.name())));
      if (report.isPresent()
          && !report.get().isOn(node.node())
          && !NodeExemption.isPaused(node.node())) {
        start(node.node(), report.get());
        hasChanges = true;
      } else {
        problems.remove(node.name());
      }
    }
    return hasChanges;
  }

  /**
   * Starts to remove the condition from the nodes on which none of these policies reports.
   *
   * @param policies all policies, also those of other operators
   */
  public void removeOthers(List<SerfHealingPolicy> policies, List<Node> nodes) {
    downByPolicy
        .keySet()
        .retainAll(policies.stream().map(policy -> policy.getMetadata().getUid()).toList());
    var unreported = unreported(policies, nodes);
    if (!unreported.isEmpty()) {
      Thread.ofVirtual().name("node-condition").start(() -> confirmAndRemove(unreported));
    }
  }

  /** A watch may be late, and it is empty while the operator stops, so the API server is asked. */
  private void confirmAndRemove(List<Node> nodes) {
    try {
      var policies = client.resources(SerfHealingPolicy.class).list().getItems();
      unreported(policies, nodes).forEach(node -> start(node, Report.NONE));
    } catch (RuntimeException e) {
      LOG.debug("the condition {} stays, because the policies cannot be listed", TYPE, e);
    }
  }

  private static List<Node> unreported(List<SerfHealingPolicy> policies, List<Node> nodes) {
    var selectors =
        policies.stream()
            .filter(NodeConditionReporter::reports)
            .map(policy -> policy.getSpec().nodeSelector())
            .toList();
    return nodes.stream()
        .filter(node -> !Report.NONE.isOn(node))
        .filter(
            node -> selectors.stream().noneMatch(it -> it.matches(node.getMetadata().getLabels())))
        .toList();
  }

  /**
   * Why the condition of a node could not be written at the last attempt; empty for a policy that
   * writes no conditions.
   */
  public Optional<String> problem(SerfHealingPolicy policy, String node) {
    return Optional.ofNullable(problems.get(node)).filter(_ -> reports(policy));
  }

  private static boolean reports(SerfHealingPolicy policy) {
    return policy.getSpec().mode() == SerfHealingPolicySpec.Mode.ENFORCE
        && policy.getSpec().nodeCondition().enabled();
  }

  private void start(Node node, Report report) {
    var name = node.getMetadata().getName();
    if (underWay.add(name)) {
      Thread.ofVirtual()
          .name("node-condition")
          .start(
              () -> {
                try {
                  write(node, report);
                } catch (InterruptedException e) {
                  Thread.currentThread().interrupt();
                } finally {
                  underWay.remove(name);
                }
              });
    }
  }

  private void write(Node watched, Report report) throws InterruptedException {
    var name = watched.getMetadata().getName();
    int needed = report == Report.NODE_DOWN ? 0 : 1;
    if (needed > 0) {
      permits.acquire();
    }
    try {
      // The watch may be late.
      var node = UrgentRequests.send(() -> client.nodes().withName(name).get());
      if (node != null
          && node.getMetadata().getUid().equals(watched.getMetadata().getUid())
          && !report.isOn(node)) {
        UrgentRequests.send(
            () ->
                client
                    .nodes()
                    .resource(node)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch(report, node)));
      }
      problems.remove(name);
      return;
    } catch (
        RuntimeException
            e) { // The client also throws when it is closed because the operator is stopping.
      problems.put(name, "condition SerfReachable cannot be written: " + ApiServerErrors.of(e));
    } finally {
      permits.release(needed);
    }
    Thread.sleep(RETRY_INTERVAL);
  }

  private String patch(Report report, Node node) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").put("uid", node.getMetadata().getUid());
    var condition = patch.putObject("status").putArray("conditions").addObject().put("type", TYPE);
    if (report == Report.NONE) {
      condition.put("$patch", "delete");
      return patch.toString();
    }
    var now = Instant.now(clock).truncatedTo(ChronoUnit.SECONDS).toString();
    condition
        .put("status", report.status)
        .put("reason", report.reason)
        .put("message", report.message)
        .put("lastHeartbeatTime", now);
    if (condition(node).filter(present -> report.status.equals(present.getStatus())).isEmpty()) {
      condition.put("lastTransitionTime", now);
    }
    return patch.toString();
  }

  private static Optional<NodeCondition> condition(Node node) {
    return node.getStatus().getConditions().stream()
        .filter(condition -> TYPE.equals(condition.getType()))
        .findFirst();
  }
}
