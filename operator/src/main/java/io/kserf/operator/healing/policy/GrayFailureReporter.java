package io.kserf.operator.healing.policy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec.ObjectRef;
import io.kserf.healing.actions.policy.PolicyStatusFactory;
import io.kserf.healing.diagnosis.Findings;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.healing.steps.HealingEventRecorder;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the gray failures of one policy as Events and as a metric. Thread-safe. */
final class GrayFailureReporter implements AutoCloseable {
  /** Bounds the number of time series. */
  private static final int MAX_REPORTED = 20;

  private final HealingEventRecorder events;
  private final KubernetesClient client;
  private final MultiGauge gauge;
  private List<Line> reported = List.of(); // guarded by this

  /**
   * @param node empty for a fault of many nodes
   */
  record Line(Optional<ObjectRef> node, String reason, String message) {}

  GrayFailureReporter(
      SerfHealingPolicy policy, HealingEventRecorder events, KubernetesClient client) {
    this.events = events;
    this.client = client;
    gauge =
        MultiGauge.builder("serf.operator.gray.failure")
            .description("1 for each node or path that works only in part")
            .tag("policy", ResourceNames.nameOf(policy))
            .register(Metrics.globalRegistry);
  }

  /** Records an Event for each failure that is new or has a new reason. */
  synchronized void report(SerfHealingPolicy policy, Findings findings) {
    var widespread =
        findings
            .cluster()
            .podNetwork()
            .widespread()
            .map(it -> new Line(Optional.empty(), PolicyStatusFactory.WIDESPREAD, it));
    var lines =
        Stream.concat(
                widespread.stream(),
                findings.examined().stream().flatMap(node -> lineOf(node).stream()))
            .limit(MAX_REPORTED)
            .toList();
    for (var line : lines) {
      if (reported.stream()
          .noneMatch(it -> it.node.equals(line.node) && it.reason.equals(line.reason))) {
        if (line.node.isPresent()) {
          events.record(policy, line.node.get(), line.reason, true, line.message, client);
        } else {
          events.warn(policy, line.reason, line.message, client);
        }
      }
    }
    reported = lines;
    gauge.register(
        lines.stream()
            .<MultiGauge.Row<?>>map(
                it ->
                    MultiGauge.Row.of(
                        Tags.of(
                            "node",
                            it.node.map(ObjectRef::name).orElse(""),
                            "reason",
                            it.reason,
                            "message",
                            it.message),
                        1))
            .toList());
  }

  private static Optional<Line> lineOf(NodeHealth node) {
    return node.grayFailure()
        .map(
            it ->
                new Line(
                    Optional.of(ObjectRef.to(node.node())), Enums.nameOf(it.kind()), it.message()));
  }

  /** Removes the metric until the next report. */
  @Override
  public synchronized void close() {
    gauge.register(List.of());
  }
}
