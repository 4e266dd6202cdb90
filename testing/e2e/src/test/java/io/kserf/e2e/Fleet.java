package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceList;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.api.v1alpha1.cluster.MemberCounts;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.Repository;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A SerfCluster on every node of a real Kubernetes cluster, as the Helm chart installs it. */
final class Fleet implements AutoCloseable {
  static final String NAMESPACE = "kserf-system";

  /** The name of the operator's Deployment and of its Lease. */
  static final String OPERATOR = "kserf-operator";

  final Cluster cluster;
  final Times times = new Times();
  final KubernetesClient api;
  final Program kubectl;
  private final Program helm;

  private Fleet(Cluster cluster) {
    this.cluster = cluster;
    kubectl = Program.kubectl(cluster);
    helm = Program.helm(cluster);
    var config = Config.fromKubeconfig(cluster.kubeconfig().toFile());
    // A watch whose API server has died must be back before the changes that the tests time.
    config.setWatchReconnectInterval(100);
    api = new KubernetesClientBuilder().withConfig(config).build();
  }

  /** Starts the cluster, and installs nothing. */
  static Fleet withoutKserf(int nodes) {
    var cluster = Cluster.start(nodes);
    try {
      return new Fleet(cluster);
    } catch (RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
  }

  /** Starts the cluster, and returns when the operators are ready. */
  static Fleet install() {
    var fleet = withoutKserf(3);
    try {
      fleet.installKserf();
      return fleet;
    } catch (RuntimeException | Error e) {
      fleet.close();
      throw e;
    }
  }

  /**
   * @param options further options of {@code helm install}
   */
  void installKserf(String... options) {
    var chart = new ArrayList<>(cluster.publish());
    chart.add("--set=reload.enabled=true");
    chart.addAll(List.of(options));
    times.measure("helm install --wait", () -> install(chart));
  }

  /** Installs the chart and the images of another checkout, with one more option for Helm. */
  void installBaseline(Path checkout, String option) {
    var crane = new Program(FetchedBinary.CRANE.orSkip(), cluster.kubeconfig());
    var repository = cluster.registry() + "/baseline/";
    for (var name : List.of("kserf", "kserf-operator")) {
      var archive =
          checkout.resolve("deploy/images/target/%s-%s.tar".formatted(name, Images.ARCHITECTURE));
      assertThat(archive).as("run deploy/images/build in the baseline's checkout").exists();
      crane.run(List.of("push", archive.toString(), repository + name + ":baseline"));
    }
    install(
        List.of(
            checkout.resolve("charts/kserf").toString(),
            "--namespace=" + NAMESPACE,
            "--create-namespace",
            "--wait",
            "--set=cluster.create=true",
            "--set=operator.image.repository=" + repository + "kserf-operator",
            "--set=operator.image.tag=baseline",
            "--set=agent.image=" + repository + "kserf:baseline",
            option));
  }

  /** An upgrade would require that the two builds are compatible. */
  void uninstallBaseline() {
    kubectl("delete", "serfhandlers,serfclusters", "--all", "--all-namespaces");
    uninstall();
    kubectl("delete", "namespace", NAMESPACE);
    kubectl("delete", "crds", "--selector=app.kubernetes.io/part-of=kserf");
  }

  /** Installs the chart that these arguments of {@code helm install kserf} select. */
  private void install(List<String> chart) {
    var command = new ArrayList<>(List.of("upgrade", "--install", "kserf"));
    command.addAll(chart);
    command.add("--set=healing.enabled=true");
    command.add("--set=cluster.spec.tags.role=node");
    cluster.values().forEach((name, value) -> command.add("--set=%s=%s".formatted(name, value)));
    helm.run(command);
  }

  SerfClusterStatus status() {
    return Optional.ofNullable(
            api.resources(SerfCluster.class).inNamespace(NAMESPACE).withName("fleet").get())
        .map(found -> found.getStatus())
        .orElse(SerfClusterStatus.empty());
  }

  MemberCounts members() {
    return Optional.ofNullable(status().memberCounts()).orElse(new MemberCounts(0, 0, 0, 0, 0, 0));
  }

  /** Whether the agents of all nodes are alive in one cluster. */
  boolean isWhole() {
    var nodes = nodes();
    return members().alive() >= nodes.size() && nodes.stream().noneMatch(this::isUnhealthy);
  }

  /** Whether all agents are alive, and none is still starting or receiving keys. */
  boolean isSettled() {
    var status = status();
    return isWhole()
        && status.condition("KeyringSynced").filter(Condition::isTrue).isPresent()
        && status.condition("Reconciling").filter(Condition::isTrue).isEmpty();
  }

  /** Whether the cluster reports the node's member as not alive. */
  boolean isUnhealthy(String node) {
    return status().members().stream()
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

  /** The reason and the message of the condition GrayFailure of the sample policy. */
  String grayFailure() {
    return api.resources(SerfHealingPolicy.class)
        .withName("gray-failures")
        .require()
        .getStatus()
        .condition("GrayFailure")
        .map(it -> it.reason() + ": " + it.message())
        .orElse("");
  }

  boolean isCordoned(String node) {
    return Boolean.TRUE.equals(api.nodes().withName(node).get().getSpec().getUnschedulable());
  }

  /** Whether the node has the taint that the step {@code taint} adds by default. */
  boolean isTainted(String node) {
    return api.nodes().withName(node).get().getSpec().getTaints().stream()
        .anyMatch(Fleet::isKserfs);
  }

  static boolean isKserfs(Taint taint) {
    return taint.getKey().equals("status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable");
  }

  Stream<SerfFenceStatus> fences() {
    return api.resources(SerfFence.class).list().getItems().stream().map(SerfFence::statusOrEmpty);
  }

  boolean haveAllFencesEnded() {
    return fences().allMatch(fence -> fence.phase() == SerfFenceStatus.Phase.DONE);
  }

  /** The nodes that receive connections to a Service. */
  List<String> endpoints(String service) {
    return endpointSlices(service).list().getItems().stream().flatMap(Fleet::readyNodes).toList();
  }

  FilterWatchListDeletable<EndpointSlice, EndpointSliceList, Resource<EndpointSlice>>
      endpointSlices(String service) {
    return api.discovery()
        .v1()
        .endpointSlices()
        .inNamespace(NAMESPACE)
        .withLabel("kubernetes.io/service-name", service);
  }

  static Stream<String> readyNodes(EndpointSlice slice) {
    return slice.getEndpoints().stream()
        .filter(endpoint -> !Boolean.FALSE.equals(endpoint.getConditions().getReady()))
        .map(Endpoint::getNodeName)
        .filter(Objects::nonNull);
  }

  /** The number of API servers behind Service kubernetes. */
  int apiServers() {
    var slices = api.discovery().v1().endpointSlices().inNamespace("default");
    return slices.withName("kubernetes").get().getEndpoints().size();
  }

  List<Pod> agents() {
    return pods("kserf-agent");
  }

  /** Kills the only container of a pod, which its kubelet starts again. */
  void killContainer(Pod pod) {
    signal(pod, "SIGKILL");
  }

  /** Sends a signal to the first container of a pod. */
  void signal(Pod pod, String signal) {
    var id = pod.getStatus().getContainerStatuses().getFirst().getContainerID();
    cluster.ctr(
        pod.getSpec().getNodeName(),
        "tasks",
        "kill",
        "--signal",
        signal,
        id.replaceFirst(".*//", ""));
  }

  List<Pod> operators() {
    return pods(OPERATOR);
  }

  List<Pod> pods(String name) {
    return api.pods()
        .inNamespace(NAMESPACE)
        .withLabel("app.kubernetes.io/name", name)
        .list()
        .getItems();
  }

  /** The IDs of the operators' running containers. An operator that restarts gets a new ID. */
  List<String> operatorContainersExceptOn(String node) {
    return operators().stream()
        .filter(pod -> !node.equals(pod.getSpec().getNodeName()))
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
        .filter(container -> container.getState().getRunning() != null)
        .map(ContainerStatus::getContainerID)
        .toList();
  }

  /** The leader node of etcd and of each component in {@link #leaseHolders}. */
  Map<String, String> leaders() {
    var leaders = new TreeMap<>(cluster.leaders());
    leaders.putAll(leaseHolders());
    return leaders;
  }

  /**
   * The node that holds the Lease of kube-controller-manager, kube-scheduler and {@link #OPERATOR}.
   * A Lease without a holder is left out.
   */
  Map<String, String> leaseHolders() {
    var nodes = new TreeMap<String, String>();
    for (var lease : List.of("kube-controller-manager", "kube-scheduler")) {
      holder("kube-system", lease).ifPresent(id -> nodes.put(lease, id.replaceFirst("_.*", "")));
    }
    holder(NAMESPACE, OPERATOR)
        .map(pod -> api.pods().inNamespace(NAMESPACE).withName(pod).get())
        .ifPresent(pod -> nodes.put(OPERATOR, pod.getSpec().getNodeName()));
    return nodes;
  }

  Optional<String> holder(String namespace, String lease) {
    return Optional.ofNullable(api.leases().inNamespace(namespace).withName(lease).get())
        .map(found -> found.getSpec().getHolderIdentity())
        .filter(holder -> !holder.isEmpty());
  }

  String nodeOfLeadingOperator() {
    return await("an operator leads")
        .atMost(Duration.ofMinutes(1))
        .until(() -> leaseHolders().get(OPERATOR), Objects::nonNull);
  }

  /** Makes sure that a node leads no part of the control plane. */
  void moveLeadersFrom(String node) {
    if (cluster.leaders().containsValue(node)) {
      var other = nodes().stream().filter(name -> !name.equals(node)).toList().getLast();
      cluster.moveLeadersTo(leaseHolders().getOrDefault(OPERATOR, other));
    }
  }

  /**
   * Returns when the cluster can lose a node again: the control plane is healthy, and the
   * containers of all pods are ready.
   *
   * @param powerCut the node's containers must have started after this time, because their status
   *     is stale until the kubelet is back; {@link Instant#MIN} if the node kept its power
   */
  void awaitRecovery(String node, Instant powerCut) {
    cluster.awaitControlPlane();
    int apiServers = cluster.leaders().isEmpty() ? 1 : 3;
    await("all pods are ready after the loss of " + node)
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptionsInstanceOf(KubernetesClientException.class)
        .until(
            () ->
                apiServers() == apiServers
                    && condition(node, "Ready").equals("True")
                    && api.pods().inAnyNamespace().list().getItems().stream()
                        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                        .filter(pod -> pod.getSpec().getRestartPolicy().equals("Always"))
                        .allMatch(
                            pod ->
                                isReadyAndStartedAfter(
                                    pod,
                                    node.equals(pod.getSpec().getNodeName())
                                        ? powerCut
                                        : Instant.MIN)));
  }

  private static boolean isReadyAndStartedAfter(Pod pod, Instant time) {
    return Readiness.isPodReady(pod)
        && pod.getStatus().getContainerStatuses().stream()
            .allMatch(
                container ->
                    container.getReady()
                        && container.getState().getRunning() != null
                        && Instant.parse(container.getState().getRunning().getStartedAt())
                            .isAfter(time));
  }

  /** Applies the object in a file of deploy/samples, and returns its name. */
  String apply(String sample) {
    var file = Repository.path("deploy/samples").resolve(sample).toString();
    var applied = kubectl("apply", "-f", file, "-o", "name");
    return applied.substring(applied.indexOf('/') + 1);
  }

  /** Lets the fence of a policy turn control plane nodes off. */
  void allowControlPlaneFence(String policy) {
    var fences =
        kubectl("get", policy, "-o", "jsonpath={range .spec.steps[*]}-{.fence}{'\\n'}{end}");
    long index = fences.lines().takeWhile("-"::equals).count();
    var patch = "--patch=[{op: add, path: /spec/steps/%d/fence/allowControlPlane, value: true}]";
    kubectl("patch", policy, "--type=json", patch.formatted(index));
  }

  void patch(String object, String change) {
    kubectl("patch", object, "--type=merge", "--patch", change);
  }

  /**
   * Runs kubectl and returns its output. It uses Kserf's namespace, unless the command selects all
   * namespaces.
   */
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
