package io.kserf.operator.healing.traffic;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.healing.diagnosis.Findings;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.MemberState;
import io.kserf.operator.kubernetes.DiffableMap;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides the node condition {@value #TYPE}, on which other tools act. The condition is True while
 * a node is healthy, Unknown after it has shut down, and False once all evidence of any policy
 * shows that the node is down. In between it keeps its value. It is removed from nodes on which no
 * policy reports. The policy's limits do not apply. Not thread-safe.
 */
public final class NodeConditions {
  public static final String TYPE = NodeHealth.REACHABLE_CONDITION;

  /** A write is not repeated for this long, because it was refused or the watch is late. */
  public static final Duration REPEAT_INTERVAL = Duration.ofSeconds(1);

  private final Writer writer;
  private final InstantSource clock;

  /** The last write to each node whose condition is outdated, by the node's name. */
  private final Map<String, Write> writes = new HashMap<>();

  private Set<String> outdated = Set.of();
  private Inputs last = new Inputs(List.of(), Map.of(), DiffableMap.empty());

  private record Inputs(
      List<?> selectors, Map<String, Findings> findings, DiffableMap<Node> nodes) {}

  /** Writes to the nodes. */
  public interface Writer {
    /**
     * Writes the condition, unless the node has it or was replaced. Does not block.
     *
     * @param then is called later, exactly once, on the caller's thread, with the reason if the
     *     write has failed. No pass has to follow, because thousands of writes may fail
     */
    void write(Node node, Report report, Consumer<Optional<String>> then);
  }

  /**
   * @param endedAt empty while the write is in progress
   */
  private record Write(Report report, Optional<Instant> endedAt, Optional<String> problem) {}

  /** The values of the condition. */
  public enum Report {
    NODE_DOWN(
        "False", "NodeDown", "all evidence of a SerfHealingPolicy shows that the node is down"),
    AGENT_DOWN("True", "AgentDown", "the node is alive, but its agent is not"),
    REBOOTING("Unknown", "Rebooting", "the node has shut down, and may come back"),
    MEMBER_ALIVE("True", "MemberAlive", "the node's member is alive"),
    /** The node has no such condition. */
    NONE("", "", "");

    public final String status;
    public final String reason;
    final String message;

    Report(String status, String reason, String message) {
      this.status = status;
      this.reason = reason;
      this.message = message;
    }

    public boolean isOn(Node node) {
      return condition(node, TYPE)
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

  public NodeConditions(Writer writer, InstantSource clock) {
    this.writer = writer;
    this.clock = clock;
  }

  /** Whether a policy has the condition on its nodes. */
  public static boolean reports(SerfHealingPolicy policy) {
    return policy.getSpec().mode() == SerfHealingPolicySpec.Mode.ENFORCE
        && policy.getSpec().nodeCondition().enabled();
  }

  /**
   * Starts the writes that are due.
   *
   * @param policies all policies that cover nodes, also those of other operators
   * @param findings the diagnoses of the policies that {@link #reports report} and are not paused,
   *     by the UID of the policy
   * @param nodes all Nodes, by name
   * @return whether any condition is outdated
   */
  public boolean update(
      List<SerfHealingPolicy> policies, Map<String, Findings> findings, DiffableMap<Node> nodes) {
    var selectors =
        policies.stream()
            .filter(NodeConditions::reports)
            .map(policy -> policy.getSpec().nodeSelector())
            .toList();
    var inputs = new Inputs(selectors, findings, nodes);
    var names = namesToCheck(inputs);
    last = inputs;
    outdated = new HashSet<>();
    for (var name : names) {
      var node = Objects.requireNonNull(nodes.get(name));
      var labels = node.getMetadata().getLabels();
      var report =
          selectors.stream().anyMatch(it -> it.matches(labels))
              ? wanted(name, findings.values()).orElse(null)
              : Report.NONE;
      if (report != null && !report.isOn(node)) {
        outdated.add(name);
        write(name, node, report);
      }
    }
    writes
        .entrySet()
        .removeIf(it -> !outdated.contains(it.getKey()) && it.getValue().endedAt().isPresent());
    return !outdated.isEmpty();
  }

  /** The nodes whose condition was outdated, or may have become so. */
  private Set<String> namesToCheck(Inputs inputs) {
    if (!inputs.selectors().equals(last.selectors())
        || !inputs.findings().keySet().equals(last.findings().keySet())) {
      return inputs.nodes().keySet();
    }
    var names = inputs.nodes().differingKeys(last.nodes());
    names.addAll(outdated);
    inputs
        .findings()
        .forEach(
            (policy, findings) -> {
              var earlier = Objects.requireNonNull(last.findings().get(policy));
              names.addAll(findings.byName().differingKeys(earlier.byName()));
              findings.examined().forEach(node -> names.add(node.name()));
            });
    names.retainAll(inputs.nodes().keySet());
    return names;
  }

  /** If policies differ, one that finds the node down prevails, and otherwise the first. */
  private static Optional<Report> wanted(String name, Collection<Findings> policies) {
    return policies.stream()
        .flatMap(
            findings ->
                Stream.ofNullable(findings.byName().get(name)).filter(findings::isConfirmed))
        .filter(node -> !NodeExemption.isPaused(node.node()))
        .flatMap(node -> Report.of(node).stream())
        .min(Comparator.comparing(report -> report != Report.NODE_DOWN));
  }

  private void write(String name, Node node, Report report) {
    var previous =
        writes.getOrDefault(name, new Write(report, Optional.of(Instant.MIN), Optional.empty()));
    var dueAt =
        previous.endedAt().map(at -> previous.report() == report ? at.plus(REPEAT_INTERVAL) : at);
    if (dueAt.filter(at -> !at.isAfter(clock.instant())).isPresent()) {
      writes.put(name, new Write(report, Optional.empty(), previous.problem()));
      writer.write(
          node,
          report,
          problem -> writes.put(name, new Write(report, Optional.of(clock.instant()), problem)));
    }
  }

  /** Why conditions could not be written at the last attempt, by node. */
  public Map<String, String> problems() {
    var problems = new HashMap<String, String>();
    writes.forEach((name, write) -> write.problem().ifPresent(why -> problems.put(name, why)));
    return problems;
  }

  static Optional<NodeCondition> condition(Node node, String type) {
    return node.getStatus().getConditions().stream()
        .filter(condition -> type.equals(condition.getType()))
        .findFirst();
  }
}
