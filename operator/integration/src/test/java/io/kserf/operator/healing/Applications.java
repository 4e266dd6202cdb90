package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;

/** Pods and Services on the nodes of a {@link HealingFixture}. No kubelet corrects the pods. */
final class Applications {
  private final HealingFixture healing;

  Applications(HealingFixture healing) {
    this.healing = healing;
  }

  /** Creates an interchangeable pod behind a Service that has another pod on node a. */
  Pod sparePod(String name, String node) {
    var pod = readyPod(name, node);
    service(name, "", List.of(readyPod(name + "-other", "a"), pod));
    return pod;
  }

  /** Creates an interchangeable pod. */
  Pod readyPod(String name, String node) {
    return readyPod(name, node, true);
  }

  Pod readyPod(String name, String node, boolean isInterchangeable) {
    healing.fixture.api.apply(
        """
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: default, namespace: %2$s}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: %1$s, namespace: %2$s, labels: {kserf.io/interchangeable: "%4$s"}}
        spec: {nodeName: %3$s, containers: [{name: a, image: a}]}
        """
            .formatted(name, healing.fixture.namespace, healing.full(node), isInterchangeable));
    healing.patchStatus(
        "pod/" + name,
        "{conditions: [{type: ContainersReady, status: 'True'}, {type: Ready, status: 'True'}]}");
    return pod(name);
  }

  Pod pod(String name) {
    return healing
        .fixture
        .client
        .pods()
        .inNamespace(healing.fixture.namespace)
        .withName(name)
        .get();
  }

  boolean isReady(String pod) {
    return Readiness.isPodReady(pod(pod));
  }

  /** A Service with the slice that the controller-manager would have written. */
  void service(String name, String spec, List<Pod> pods) {
    var endpoints =
        pods.stream()
            .map(
                pod ->
                    "{addresses: [10.1.0.%d], nodeName: %s, conditions: {ready: true}, targetRef: {kind: Pod, uid: %s}}"
                        .formatted(
                            pods.indexOf(pod) + 1,
                            pod.getSpec().getNodeName(),
                            pod.getMetadata().getUid()))
            .toList();
    healing.fixture.api.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: %1$s, namespace: %2$s}
        spec: {ports: [{port: 80}], %3$s}
        ---
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata:
          name: %1$s
          namespace: %2$s
          labels:
            kubernetes.io/service-name: %1$s
            endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
        addressType: IPv4
        endpoints: %4$s
        """
            .formatted(name, healing.fixture.namespace, spec, endpoints));
  }

  List<Boolean> endpoints(String service) {
    var slices =
        healing
            .fixture
            .client
            .resources(EndpointSlice.class)
            .inNamespace(healing.fixture.namespace);
    return slices.withName(service).get().getEndpoints().stream()
        .map(endpoint -> endpoint.getConditions().getReady())
        .toList();
  }
}
