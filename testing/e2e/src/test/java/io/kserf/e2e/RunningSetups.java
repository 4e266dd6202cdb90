package io.kserf.e2e;

import static io.kserf.e2e.FaultsBenchmark.NODES;
import static io.kserf.e2e.RunningShapes.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.binaries.Repository;
import io.kserf.e2e.Recovery.Downtime;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs some {@link Setup}s and their clients in a new namespace, for one power cut. */
final class RunningSetups implements AutoCloseable {
  /** Nothing listens on this port. */
  private static final String WEBHOOK =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: %1$s}
      webhooks:
        - name: pods.kserf.test
          admissionReviewVersions: [v1]
          sideEffects: None
          failurePolicy: Fail
          clientConfig: {url: "https://localhost:1"}
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
          objectSelector: {matchLabels: {app: webhook}}
          rules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}]
      """;

  private final Fleet fleet;
  private final String namespace = "setups-" + Instant.now().getEpochSecond();
  private final HttpClients clients;
  private final SharedIndexInformer<Pod> informer;
  private final Map<Setup, RequestLog> logs = new EnumMap<>(Setup.class);
  private List<String> originalNames = List.of();
  private Instant cutTime = Instant.MIN;

  RunningSetups(Fleet fleet) {
    this.fleet = fleet;
    clients = new HttpClients(fleet, namespace);
    kubectl("create", "namespace", namespace);
    informer = fleet.api.pods().inNamespace(namespace).inform();
  }

  /** Returns when each workload has one pod on the failing node, and all requests succeed. */
  void start(Setup... setups) {
    var names = Stream.of(setups).map(Setup::toString).collect(Collectors.joining(","));
    var file = Repository.path("testing/e2e/setups.yaml").toString();
    kubectl("wait", "--for=create", "serviceaccount/default");
    kubectl("apply", "--server-side", "-f", file, "--selector=app in (%s)".formatted(names));
    for (var setup : setups) {
      if (setup == Setup.SLOW_START) {
        finishStart(awaitNewPod(setup));
      }
      awaitThat(setup + " is ready")
          .until(() -> pods(setup).filter(Readiness::isPodReady).count() == setup.replicas);
      assertThat(pods(setup).map(pod -> pod.getSpec().getNodeName()))
          .as("the nodes of " + setup)
          .containsOnlyOnce(NODES.failing());
      // The downtime of a slow start would show only how long the benchmark has delayed the pod.
      if (setup != Setup.SLOW_START) {
        logs.put(setup, clients.start(setup.toString()));
      }
    }
    originalNames = informer.getStore().list().stream().map(RunningSetups::name).toList();
    awaitThat("all requests succeed").until(() -> logs.keySet().stream().allMatch(this::isServed));
  }

  /** Returns when all clients have noticed the power cut. */
  void cutPower() {
    cutTime = Instant.now();
    fleet.cluster.cutPower(NODES.failing());
    awaitThat("all clients lose requests")
        .until(() -> logs.keySet().stream().noneMatch(this::isServed));
  }

  /** Returns when the webhook no longer refuses pods. */
  void cutPowerWithWebhookAway(Duration absence) throws InterruptedException {
    var webhook = fleet.api.resource(WEBHOOK.formatted(namespace));
    webhook.create();
    try {
      cutPower();
      Thread.sleep(Duration.between(Instant.now(), cutTime.plus(absence)));
    } finally {
      webhook.delete();
    }
  }

  /** Waits until the condition holds, but at most until this time after the power cut. */
  void runUntil(Duration limit, BooleanSupplier condition) {
    awaitThat("the measurement has ended")
        .atMost(limit.plusMinutes(1))
        .until(() -> condition.getAsBoolean() || sinceCut().compareTo(limit) > 0);
  }

  Duration sinceCut() {
    return Duration.between(cutTime, Instant.now());
  }

  boolean isServed(Setup setup) {
    return Objects.requireNonNull(logs.get(setup)).isSteady();
  }

  /** How long the requests of each client have failed since the power cut. */
  Map<Setup, Downtime> downtimes() {
    var end = Instant.now();
    var downtimes = new EnumMap<Setup, Downtime>(Setup.class);
    logs.forEach(
        (setup, log) ->
            downtimes.put(
                setup, Downtime.untilLastFailure(log.between(cutTime, end), cutTime, end)));
    return downtimes;
  }

  /** The pods that are not being deleted. */
  Stream<Pod> pods(Setup setup) {
    return informer.getStore().list().stream()
        .filter(pod -> setup.toString().equals(pod.getMetadata().getLabels().get("app")))
        .filter(pod -> !pod.isMarkedForDeletion());
  }

  Stream<Pod> replacements(Setup setup) {
    return pods(setup).filter(pod -> !originalNames.contains(name(pod)));
  }

  /** Returns the name of a new pod, once its container runs. */
  String awaitNewPod(Setup setup) {
    return awaitThat("a new pod of %s runs".formatted(setup))
        .until(
            () ->
                replacements(setup)
                    .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
                    .map(RunningSetups::name)
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  /** Sets the readiness gate of a pod of {@link Setup#SLOW_START}. */
  void finishStart(String pod) {
    var patch = "status: {conditions: [{type: kserf.test/started, status: 'True'}]}";
    kubectl("patch", "pod", pod, "--subresource=status", "--patch", patch);
  }

  static String name(Pod pod) {
    return pod.getMetadata().getName();
  }

  private void kubectl(String... words) {
    fleet.kubectl.run(
        Stream.concat(Stream.of("--namespace=" + namespace), Stream.of(words)).toList());
  }

  /** Deletes the workloads, and starts all nodes again, also those whose Node was deleted. */
  @Override
  public void close() {
    clients.close();
    informer.close();
    fleet.api.namespaces().withName(namespace).delete();
    fleet.api.pods().inNamespace(namespace).delete();
    fleet.cluster.command("up", "5");
    fleet.awaitRecovery(NODES.failing(), cutTime);
  }
}
