package io.kserf.operator.healing.traffic;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.operator.healing.diagnosis.Findings;
import io.kserf.operator.healing.diagnosis.GrayFailure;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.kubernetes.DiffableMap;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides the node condition {@value NodeHealth#DEGRADED_CONDITION}, on which other tools act. It
 * is True while any policy finds the node degraded, in either mode, and does not exist otherwise.
 * Not thread-safe.
 */
public final class DegradedConditions {
  /** The condition outlasts its diagnosis by this time, in which a new operator can confirm it. */
  private static final Duration REMOVAL_DELAY = Duration.ofSeconds(15);

  private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(5);

  private final Writer writer;
  private final InstantSource clock;

  /** The nodes that have or need the condition, by name. */
  private final Map<String, State> states = new TreeMap<>();

  private DiffableMap<Node> lastNodes = DiffableMap.empty();

  /** Writes to the nodes. */
  public interface Writer {
    /** Like {@link NodeConditions.Writer#write}. Without a failure, the condition is removed. */
    void writeDegraded(Node node, Optional<GrayFailure> failure, Consumer<Optional<String>> then);
  }

  private static final class State {
    Instant lastDegraded;
    Instant nextWrite = Instant.MIN;
    Optional<String> problem = Optional.empty();

    State(Instant now) {
      lastDegraded = now;
    }
  }

  public DegradedConditions(Writer writer, InstantSource clock) {
    this.writer = writer;
    this.clock = clock;
  }

  /** Whether a policy has the condition on its nodes. */
  public static boolean reports(SerfHealingPolicy policy) {
    return policy.getSpec().grayFailures().enabled() && policy.getSpec().nodeCondition().enabled();
  }

  /**
   * Starts the writes that are due.
   *
   * @param policies all policies that cover nodes, also those of other operators
   * @param findingsOf returns an empty value if this operator has no diagnoses for a policy. The
   *     policy's nodes then keep their condition
   * @return whether any node has or needs the condition
   */
  public boolean update(
      List<SerfHealingPolicy> policies,
      Function<SerfHealingPolicy, Optional<Findings>> findingsOf,
      DiffableMap<Node> nodes) {
    var now = clock.instant();
    var reporting = policies.stream().filter(DegradedConditions::reports).toList();
    var wanted = new HashMap<String, GrayFailure>();
    reporting.stream()
        .flatMap(policy -> findingsOf.apply(policy).stream())
        .flatMap(findings -> findings.examined().stream())
        .filter(node -> !NodeExemption.isPaused(node.node()))
        .forEach(node -> node.degradation().ifPresent(it -> wanted.putIfAbsent(node.name(), it)));
    Stream.concat(nodes.differingKeys(lastNodes).stream(), wanted.keySet().stream())
        .forEach(name -> states.putIfAbsent(name, new State(now)));
    lastNodes = nodes;
    states
        .keySet()
        .removeIf(
            name ->
                !(nodes.get(name) instanceof Node node)
                    || (!wanted.containsKey(name) && messageOn(node).isEmpty()));
    states.forEach(
        (name, state) -> {
          var node = Objects.requireNonNull(nodes.get(name));
          var selecting =
              reporting.stream()
                  .filter(it -> it.getSpec().nodeSelector().matches(node.getMetadata().getLabels()))
                  .toList();
          var failure = Optional.ofNullable(wanted.get(name));
          if (failure.isPresent()
              || selecting.stream().map(findingsOf).anyMatch(Optional::isEmpty)) {
            state.lastDegraded = now;
          }
          if (failure.isPresent()
              || selecting.isEmpty()
              || now.isAfter(state.lastDegraded.plus(REMOVAL_DELAY))) {
            write(node, failure, state);
          }
        });
    return !states.isEmpty();
  }

  private void write(Node node, Optional<GrayFailure> failure, State state) {
    if (!failure.map(GrayFailure::message).equals(messageOn(node))
        && clock.instant().isAfter(state.nextWrite)) {
      state.nextWrite = Instant.MAX;
      writer.writeDegraded(
          node,
          failure,
          problem -> {
            state.problem = problem;
            state.nextWrite = clock.instant().plus(REPEAT_INTERVAL);
          });
    }
  }

  private static Optional<String> messageOn(Node node) {
    return NodeConditions.condition(node, NodeHealth.DEGRADED_CONDITION)
        .map(it -> String.valueOf(it.getMessage()));
  }

  /** Why conditions could not be written at the last attempt, by node. */
  public Map<String, String> problems() {
    var problems = new HashMap<String, String>();
    states.forEach((name, state) -> state.problem.ifPresent(why -> problems.put(name, why)));
    return problems;
  }
}
