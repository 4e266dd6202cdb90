package io.kserf.e2e;

import static io.kserf.e2e.FaultsBenchmark.NODES;
import static io.kserf.e2e.RunningShapes.awaitThat;

import io.kserf.e2e.RequestLog.Losses;
import io.kserf.e2e.RequestLog.Request;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The NATS JetStream servers that {@code testing/e2e/store} starts, and a writer that is connected
 * to the stream's leader on the failing node.
 */
final class Store implements AutoCloseable {
  static final String SAMPLE = "reset-connections.yaml";
  static final NodeFault FAULT = NodeFault.POWER_CUT;

  private static final String WRITER =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: nats-writer}
      spec:
        nodeName: %s
        restartPolicy: Never
        containers:
          - name: writer
            image: localhost/nats-client:1
            args: [write, "%s", /results/%s]
            resources: {requests: {cpu: 100m}}
            volumeMounts: [{name: results, mountPath: /results}]
        volumes: [{name: results, hostPath: {path: "%s"}}]
      """;

  private final Fleet fleet;

  Store(Fleet fleet) {
    this.fleet = fleet;
    fleet.cluster.startStore();
  }

  /**
   * Each run has a new writer, because the last one has moved to another server, or still hangs.
   */
  Losses measure(Optional<String> sample) throws InterruptedException {
    var losses = new ArrayList<Losses>();
    try (var drill = new Drill(fleet, NODES, List.of())) {
      drill.measure(sample, () -> losses.add(cutPower(startWriter())));
    } finally {
      kubectl("delete", "--ignore-not-found", "pod/nats-writer");
    }
    System.out.printf(
        "%tT NATS, %s: %s%n",
        LocalTime.now(), sample.orElse("Kubernetes alone"), losses.getFirst());
    return losses.getFirst();
  }

  private RequestLog startWriter() {
    var file = fleet.cluster.disk("requests-store-" + Instant.now().getEpochSecond());
    var writer =
        WRITER.formatted(
            NODES.client(), serverOn(NODES.failing()), file.getFileName(), file.getParent());
    fleet.api.resource(writer).inNamespace(Drill.NAMESPACE).create();
    var log = new RequestLog(file);
    awaitThat("NATS acknowledges all writes").until(log::isSteady);
    return log;
  }

  private Losses cutPower(RequestLog log) throws InterruptedException {
    var start = Instant.now();
    FAULT.inject(fleet.cluster, NODES);
    var end = Instant.now();
    var writes = log.between(start, end);
    fleet.awaitRecovery(NODES.failing(), start);
    // The writes just before the cut are the most likely to be lost.
    return Losses.of(writes, start, end, countLost(log.read(Instant.EPOCH, end)));
  }

  private int countLost(List<Request> writes) {
    var stored =
        kubectl("exec", "nats-writer", "--", "/nats-client", "read", serverOn(NODES.stable()))
            .lines()
            .map(Long::valueOf)
            .collect(Collectors.toSet());
    return (int)
        writes.stream()
            .filter(write -> write.succeeded() && !stored.contains(write.start()))
            .count();
  }

  private String serverOn(String node) {
    var pods = fleet.api.pods().inNamespace(Drill.NAMESPACE).withLabel("app", "nats");
    var address =
        pods.withField("spec.nodeName", node).list().getItems().getFirst().getStatus().getPodIP();
    return (address.contains(":") ? "[%s]:4222" : "%s:4222").formatted(address);
  }

  private String kubectl(String... words) {
    return fleet.kubectl.run(List.of(words));
  }

  @Override
  public void close() {
    kubectl("delete", "statefulset/nats", "service/nats");
  }
}
