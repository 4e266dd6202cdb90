package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Workloads on the nodes of a {@link HealingFixture}, which a real controller-manager and a real
 * scheduler run. The test reports the status of pods in place of the kubelets. Pods have the name
 * of their workload as the label {@code app}. They prefer node d, then a, then b, and the replicas
 * of a workload use different nodes.
 */
final class ScheduledWorkloads {
  /** Part of a pod's spec: the pod needs a resource of which the nodes a, b and d have one each. */
  static final String NEEDS_ROOM =
      "initContainers: [{name: init, image: app, resources: {limits: {example.com/room: 1}}}]";

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final HealingFixture healing;
  private final KubernetesClient client;
  private final String namespace;

  /** Makes the nodes schedulable. */
  ScheduledWorkloads(HealingFixture healing) {
    this.healing = healing;
    client = healing.fixture.client;
    namespace = healing.fixture.namespace;
    for (var name : List.of("a", "b", "c", "d")) {
      var node = client.nodes().withName(healing.full(name));
      node.patch(
          MERGE,
          """
          {"metadata": {"labels": {"node": "%s"}}, "spec": {"taints": null}}"""
              .formatted(name));
      node.subresource("status")
          .patch(
              MERGE,
              """
              {"status": {"allocatable": {"pods": 110, "example.com/room": %d}}}"""
                  .formatted(name.equals("c") ? 0 : 1));
    }
  }

  /** Returns the fields of a pod template. The arguments are further fields, in YAML. */
  String template(String app, String labels, String spec) {
    return """
        metadata: {name: %1$s, labels: {app: %1$s, %2$s}}, spec: {
          containers: [{name: app, image: app}], nodeSelector: {test: %4$s},
          affinity: {
            nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
              {weight: 90, preference: {matchExpressions: [{key: node, operator: In, values: [d]}]}},
              {weight: 60, preference: {matchExpressions: [{key: node, operator: In, values: [a]}]}},
              {weight: 30, preference: {matchExpressions: [{key: node, operator: In, values: [b]}]}}]},
            podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: node, labelSelector: {matchLabels: {app: %1$s}}}]}},
          %3$s}"""
        .formatted(app, labels, spec, namespace);
  }

  /** Creates a Deployment, a StatefulSet or a DaemonSet. */
  void create(String kind, String app, String spec, String labels, String podSpec) {
    create(
        "apiVersion: apps/v1, kind: %s, metadata: {name: %s}, spec: {selector: {matchLabels: {app: %2$s}}, template: {%s}, %s}"
            .formatted(kind, app, template(app, labels, podSpec), spec));
  }

  void create(String fields) {
    client.resource("--- {" + fields + "}").inNamespace(namespace).create();
  }

  /** Creates a Deployment, and returns its only pod, which is ready on node d. */
  Pod deploy(String app) {
    create("Deployment", app, "", "", "");
    run(app, "d");
    return pod(app, "d");
  }

  /** Creates a Service, and waits until it has an endpoint for each running pod. */
  void expose(String app, String spec) {
    create(
        "apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [{port: 80}], %2$s}"
            .formatted(app, spec));
    await().untilAsserted(() -> assertThat(endpointsOf(app)).isEqualTo(nodesOf(app)));
  }

  /** Waits for the workload's pod on each of these nodes, and reports that it is ready. */
  void run(String app, String... nodes) {
    for (var node : nodes) {
      setReady(pod(app, node), true);
    }
  }

  void setReady(Pod pod, boolean isReady) {
    client
        .resource(pod)
        .subresource("status")
        .patch(
            MERGE,
            """
            {"status": {"phase": "Running", "podIP": "10.1.0.%d", "conditions": [
              {"type": "ContainersReady", "status": "%2$s"}, {"type": "Ready", "status": "%2$s", "lastTransitionTime": "%3$s"}]}}
            """
                .formatted((int) nodeOf(pod).charAt(0), isReady ? "True" : "False", Instant.now()));
  }

  /** Waits for the workload's pod on this node. */
  Pod pod(String app, String node) {
    return await("a pod of %s on node %s".formatted(app, node))
        .until(
            () -> podsOf(app).stream().filter(pod -> nodeOf(pod).equals(node)).toList(),
            pods -> pods.size() == 1)
        .getFirst();
  }

  /** Waits until the workload's pods are on exactly these nodes, in alphabetical order. */
  void awaitNodes(String app, String... nodes) {
    await().untilAsserted(() -> assertThat(nodesOf(app)).as(app).containsExactly(nodes));
  }

  /** Waits until the pod on node d is in its ReplicaSet again, and is its only pod. */
  void awaitReattached(String app) {
    await()
        .untilAsserted(
            () ->
                assertThat(pod(app, "d").getMetadata().getLabels())
                    .containsKey("pod-template-hash"));
    awaitNodes(app, "d");
  }

  /** Waits until the Service sends new requests to exactly these nodes. */
  void awaitEndpoints(String app, String... nodes) {
    await().untilAsserted(() -> assertThat(endpointsOf(app)).as(app).containsExactly(nodes));
  }

  private List<String> endpointsOf(String app) {
    var slices = client.resources(EndpointSlice.class).inNamespace(namespace);
    return slices.withLabel("kubernetes.io/service-name", app).list().getItems().stream()
        .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()).flatMap(List::stream))
        .filter(endpoint -> endpoint.getConditions().getReady())
        .map(endpoint -> endpoint.getNodeName().replace(healing.full(""), ""))
        .sorted()
        .toList();
  }

  List<String> nodesOf(String app) {
    return podsOf(app).stream().map(this::nodeOf).sorted().toList();
  }

  /** Returns an empty string for a pod that is not scheduled. */
  private String nodeOf(Pod pod) {
    return Objects.toString(pod.getSpec().getNodeName(), "").replace(healing.full(""), "");
  }

  /** Without kubelets, deleted pods stay, so they are left out. */
  private List<Pod> podsOf(String app) {
    return client.pods().inNamespace(namespace).withLabel("app", app).list().getItems().stream()
        .filter(pod -> !pod.isMarkedForDeletion())
        .toList();
  }

  /**
   * Changes the object while it waits, because a controller does not react to every change of a
   * Node.
   */
  void awaitStatus(String object, String field, int value) {
    var output = "--output=jsonpath={.status.%s}".formatted(field);
    await(field)
        .until(
            () -> kubectl("annotate", "--overwrite", object, "time=" + Instant.now(), output),
            String.valueOf(value)::equals);
  }

  String kubectl(String... args) {
    return healing.fixture.api.kubectl(
        Stream.concat(Stream.of("-n", namespace), Stream.of(args)).toArray(String[]::new));
  }
}
