package io.kserf.operator;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.kserf.api.v1alpha1.SerfHandlerStatus;
import io.kserf.rpc.http.FakePod;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** An application in a namespace of its own, whose pods are HTTP servers on loopback. */
final class ReceivingApplication implements AutoCloseable {
  final ClusterFixture namespace;
  private final String clusterRef;
  private final List<FakePod> servers = new ArrayList<>();

  /**
   * @param cluster has the SerfCluster that the application refers to
   * @param name is appended to the name of the cluster's namespace
   */
  ReceivingApplication(ClusterFixture cluster, String name) {
    namespace = new ClusterFixture(cluster.api, cluster.namespace + "-" + name);
    clusterRef = "{namespace: %s, name: fleet}".formatted(cluster.namespace);
    namespace.apply(
        "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: default, namespace: %s}"
            .formatted(namespace.namespace));
  }

  /** Creates an object that refers to the SerfCluster. */
  void create(String kind, String name, String spec) {
    namespace.create(kind, name, clusterRef, spec);
  }

  /** Creates or changes the SerfHandler {@code reload}, which selects all pods. */
  void handler(String http) {
    create(
        "SerfHandler",
        "reload",
        "events: ['user:deploy', 'query:version'], podSelector: {matchLabels: {app: web}}, http: {%s}"
            .formatted(http));
  }

  /** Starts a pod that is ready. */
  FakePod pod(String name, String node) {
    return pod(name, node, new FakePod());
  }

  FakePod pod(String name, String node, FakePod server) {
    servers.add(server);
    namespace.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s, namespace: %s, labels: {app: web}}
        spec: {nodeName: %s, containers: [{name: web, image: web, ports: [{name: http, containerPort: %d}]}]}
        """
            .formatted(name, namespace.namespace, node, server.port()));
    setReady(name, true);
    return server;
  }

  void setReady(String pod, boolean isReady) {
    var ready =
        new PodConditionBuilder()
            .withType("Ready")
            .withStatus(isReady ? "True" : "False")
            .withLastTransitionTime(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
            .build();
    namespace
        .client
        .pods()
        .inNamespace(namespace.namespace)
        .withName(pod)
        .editStatus(
            known ->
                new PodBuilder(known)
                    .editStatus()
                    .withPhase("Running")
                    .withPodIP("127.0.0.1")
                    .withConditions(ready)
                    .endStatus()
                    .build());
  }

  void deletePod(String pod) {
    namespace
        .client
        .pods()
        .inNamespace(namespace.namespace)
        .withName(pod)
        .withGracePeriod(0)
        .delete();
  }

  /** Waits until the condition Ready of the SerfHandler has a reason. */
  SerfHandlerStatus awaitHandler(String reason) {
    return namespace.awaitHandler("reload", status -> ClusterFixture.reason(status).equals(reason));
  }

  /** Waits until the agents deliver to this many pods. */
  void awaitReachable(int pods) {
    namespace.awaitHandler(
        "reload", status -> status.pods() != null && status.pods().reachable() == pods);
  }

  @Override
  public void close() {
    namespace.close();
    servers.forEach(FakePod::close);
  }
}
