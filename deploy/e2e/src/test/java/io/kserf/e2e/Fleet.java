package io.kserf.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kserf.api.v1alpha1.Condition;
import io.kserf.api.v1alpha1.KserfClient;
import io.kserf.api.v1alpha1.MemberCounts;
import io.kserf.api.v1alpha1.ObservedMemberStatus;
import io.kserf.api.v1alpha1.SerfClusterStatus;
import io.kserf.binaries.Repository;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A SerfCluster on every node of a real Kubernetes cluster, as the Helm chart installs it. */
final class Fleet implements AutoCloseable {
  static final String NAMESPACE = "kserf-system";

  final Cluster cluster;
  final Times times = new Times();
  final KubernetesClient api;
  final KserfClient kserf;
  final Program kubectl;
  private final Program helm;

  private Fleet(Cluster cluster) {
    this.cluster = cluster;
    kubectl = Program.kubectl(cluster);
    helm = Program.helm(cluster);
    var config = Config.fromKubeconfig(cluster.kubeconfig().toFile());
    api = new KubernetesClientBuilder().withConfig(config).build();
    kserf = KserfClient.in(NAMESPACE, api);
  }

  /** Returns when the operators are ready. */
  static Fleet install() {
    var cluster = Cluster.start();
    try {
      var fleet = new Fleet(cluster);
      var chart = cluster.publish();
      fleet.times.measure("helm install --wait", () -> fleet.install(chart));
      return fleet;
    } catch (RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
  }

  private void install(List<String> chart) {
    var command = new ArrayList<>(List.of("upgrade", "--install", "kserf"));
    command.addAll(chart);
    command.add("--set=healing.enabled=true");
    command.add("--set=cluster.spec.tags.role=node");
    cluster.values().forEach((name, value) -> command.add("--set=%s=%s".formatted(name, value)));
    helm.run(command);
  }

  SerfClusterStatus status() {
    return Optional.ofNullable(kserf.clusters().withName("fleet").get())
        .map(found -> found.getStatus())
        .orElse(SerfClusterStatus.empty());
  }

  MemberCounts members() {
    return Optional.ofNullable(status().members()).orElse(new MemberCounts(0, 0, 0, 0, 0, 0));
  }

  /** Whether the agents of all nodes are alive in one cluster. */
  boolean isWhole() {
    var nodes = nodes();
    return members().alive() >= nodes.size() && nodes.stream().noneMatch(this::isUnhealthy);
  }

  /** Whether the cluster is whole, and no agent starts or gets keys any more. */
  boolean isSettled() {
    var status = status();
    return isWhole()
        && status.condition("KeyringSynced").filter(Condition::isTrue).isPresent()
        && status.condition("Reconciling").filter(Condition::isTrue).isEmpty();
  }

  /** Whether the cluster reports the node's member as not alive. */
  boolean isUnhealthy(String node) {
    return status().memberList().stream()
        .anyMatch(
            member -> member.name().equals(node) && member.status() != ObservedMemberStatus.ALIVE);
  }

  List<String> nodes() {
    return api.nodes().list().getItems().stream()
        .map(node -> node.getMetadata().getName())
        .toList();
  }

  /** The status of a node's condition; empty if the node has no such condition. */
  String condition(String node, String type) {
    return api.nodes().withName(node).get().getStatus().getConditions().stream()
        .filter(condition -> condition.getType().equals(type))
        .map(condition -> condition.getStatus())
        .findFirst()
        .orElse("");
  }

  List<Pod> agents() {
    return pods("kserf-agent");
  }

  /** Kills the only container of a pod, which its kubelet starts again. */
  void killContainer(Pod pod) {
    var id = pod.getStatus().getContainerStatuses().getFirst().getContainerID();
    cluster.ctr(
        pod.getSpec().getNodeName(),
        "tasks",
        "kill",
        "--signal",
        "SIGKILL",
        id.replaceFirst(".*//", ""));
  }

  List<Pod> operators() {
    return pods("kserf-operator");
  }

  private List<Pod> pods(String name) {
    return api.pods()
        .inNamespace(NAMESPACE)
        .withLabel("app.kubernetes.io/name", name)
        .list()
        .getItems();
  }

  /** A node on which no operator runs: another test covers the failover of the operator. */
  String nodeWithoutOperator() {
    var busy = operators().stream().map(pod -> pod.getSpec().getNodeName()).toList();
    return nodes().stream().filter(node -> !busy.contains(node)).findFirst().orElseThrow();
  }

  /** Applies the object in a file of deploy/samples, and returns its name. */
  String apply(String sample) {
    var file = Repository.path("deploy/samples").resolve(sample).toString();
    var applied = kubectl("apply", "-f", file, "-o", "name");
    return applied.substring(applied.indexOf('/') + 1);
  }

  void patch(String object, String change) {
    kubectl("patch", object, "--type=merge", "--patch", change);
  }

  /** kubectl's output; in Kserf's namespace unless the command names all. */
  String kubectl(String... words) {
    var command = new ArrayList<>(List.of(words));
    if (!command.contains("--all-namespaces")) {
      command.add("--namespace=" + NAMESPACE);
    }
    return kubectl.run(command);
  }

  void uninstall() {
    helm.run(List.of("uninstall", "kserf", "--namespace=" + NAMESPACE));
  }

  @Override
  public void close() {
    times.print();
    api.close();
    cluster.close();
  }
}
