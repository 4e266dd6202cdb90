package io.kserf.e2e;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.binaries.Repository;
import io.kserf.e2e.RequestLog.Losses;
import io.kserf.e2e.RequestLog.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** Runs {@link Workload}s on a cluster, and measures what their clients lose during a fault. */
final class Drill implements AutoCloseable {
  private static final String NAMESPACE = "default";
  private static final String DATABASE = "clusters.postgresql.cnpg.io/db";

  /**
   * A DaemonSet that tolerates every taint stays on its node, whatever happens to that node.
   * Without a CPU request, a client would stall whenever another pod on its node is busy.
   */
  private static final String CLIENT =
      """
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: client-%1$s}
      spec:
        selector: {matchLabels: {client: %1$s}}
        template:
          metadata: {labels: {client: %1$s}}
          spec:
            nodeSelector: {kubernetes.io/hostname: %2$s}
            tolerations: [{operator: Exists}]
            containers:
              - name: client
                image: localhost/kserf-e2e:1
                args: [call, %3$s, "%4$s", /results/%5$s]
                resources: {requests: {cpu: 100m}}
                volumeMounts: [{name: results, mountPath: /results}]
            volumes: [{name: results, hostPath: {path: "%6$s"}}]
      """;

  /** One CoreDNS pod prefers the failing node, and the other the node that never fails. */
  private static final String DNS_PLACEMENT =
      """
      spec: {template: {spec: {affinity: {
        nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
          {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [FAILING, STABLE]}]}}]},
        podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
          {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {k8s-app: kube-dns}}}]}}}}}
      """;

  /**
   * @param second the other node that fails, if a fault needs two
   * @param client the node of the clients
   * @param stable the node of the database's standby and of the other CoreDNS pod
   */
  record Nodes(String failing, String second, String client, String stable) {
    String fillIn(String text) {
      return text.replace("FAILING", failing)
          .replace("SECOND", second)
          .replace("CLIENT", client)
          .replace("STABLE", stable);
    }
  }

  /** Causes a fault, and returns when the measurement is to end. */
  interface Injection {
    void run() throws InterruptedException;
  }

  private final Fleet fleet;
  private final Nodes nodes;
  private final Map<Workload, RequestLog> logs = new EnumMap<>(Workload.class);
  private final List<HasMetadata> applied = new ArrayList<>();

  /** Starts the workloads. {@link #close} does not remove the database or move CoreDNS back. */
  Drill(Fleet fleet, Nodes nodes, List<Workload> workloads) throws IOException {
    this.fleet = fleet;
    this.nodes = nodes;
    workloads.forEach(one -> logs.put(one, new RequestLog(fleet.cluster.disk("requests-" + one))));
    var servers = Files.readString(Repository.path("testing/e2e/workloads.yaml"));
    apply(nodes.fillIn(servers).replace("COUNT", String.valueOf(fleet.nodes().size())));
    if (workloads.contains(Workload.DNS)) {
      kubectl(
          "patch", "deployment/coredns", "-n", "kube-system", "-p", nodes.fillIn(DNS_PLACEMENT));
    }
    if (workloads.contains(Workload.DATABASE)) {
      fleet.cluster.startDatabase(nodes.client, nodes.failing, nodes.stable);
    }
    logs.forEach(this::startClient);
    restore();
  }

  private void startClient(Workload workload, RequestLog log) {
    var node = workload == Workload.LOCAL ? nodes.failing : nodes.client;
    var file = log.file();
    apply(
        CLIENT.formatted(
            workload, node, workload.kind, target(workload), file.getFileName(), file.getParent()));
  }

  /** Only the DNS client uses a name, so that the other results do not depend on DNS. */
  private String target(Workload workload) {
    if (workload == Workload.DNS) {
      return "%s.%s.svc.cluster.local.".formatted(workload.service, NAMESPACE);
    }
    var service = fleet.api.services().inNamespace(NAMESPACE).withName(workload.service).get();
    var address = service.getSpec().getClusterIP();
    return (address.contains(":") ? "[%s]:%d" : "%s:%d")
        .formatted(address, service.getSpec().getPorts().getFirst().getPort());
  }

  private void apply(String yaml) {
    applied.addAll(fleet.api.resourceList(yaml).inNamespace(NAMESPACE).serverSideApply());
  }

  Map<Workload, Losses> measure(Optional<String> sample, NodeFault fault)
      throws InterruptedException {
    return measure(sample, () -> fault.inject(fleet.cluster, nodes));
  }

  /**
   * Measures one run, and then returns the cluster to its initial state.
   *
   * @param sample a policy in deploy/samples, which is applied with only its mode changed; empty to
   *     measure Kubernetes alone
   */
  Map<Workload, Losses> measure(Optional<String> sample, Injection fault)
      throws InterruptedException {
    sample.ifPresent(this::enforce);
    var start = Instant.now();
    fault.run();
    var end = Instant.now();
    var requests = new EnumMap<Workload, List<Request>>(Workload.class);
    logs.forEach((workload, log) -> requests.put(workload, log.between(start, end)));
    restore();
    var losses = new EnumMap<Workload, Losses>(Workload.class);
    requests.forEach(
        (workload, sent) ->
            losses.put(
                workload,
                Losses.of(sent, start, end, workload == Workload.DATABASE ? lostWrites(sent) : 0)));
    return losses;
  }

  private void enforce(String sample) {
    var policy = "serfhealingpolicy/" + fleet.apply(sample);
    fleet.patch(policy, "spec: {mode: Enforce}");
    fleet.kubectl("wait", "--for=condition=HealingAllowed", "--timeout=2m", policy);
    if (Repository.read(Repository.path("deploy/samples/" + sample)).contains("redfish:")) {
      fleet.kubectl("wait", "--for=condition=FencingReady", "--timeout=2m", policy);
    }
  }

  /** A new policy is used for each run, because a policy remembers the failures of its nodes. */
  private void restore() {
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings,serffences", "--all");
    fleet.awaitRecovery(nodes.failing, Instant.MIN);
    awaitThat("all agents are alive", fleet::isWhole);
    awaitThat("a replica on each node", () -> place(NAMESPACE, "app", "replicas", fleet.nodes()));
    awaitThat(
        "the single replica is back",
        () -> place(NAMESPACE, "app", "single", List.of(nodes.failing)));
    if (logs.containsKey(Workload.DNS)) {
      var wanted = List.of(nodes.failing, nodes.stable);
      awaitThat("CoreDNS is back", () -> place("kube-system", "k8s-app", "kube-dns", wanted));
    }
    if (logs.containsKey(Workload.DATABASE)) {
      awaitThat("the database's primary is back", this::placePrimary);
    }
    awaitThat("all requests succeed", () -> logs.values().stream().allMatch(RequestLog::isSteady));
  }

  private static void awaitThat(String what, Callable<Boolean> condition) {
    await(what)
        .atMost(Duration.ofMinutes(5))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .until(condition);
  }

  /** Deletes a misplaced pod, and returns whether exactly the wanted nodes have one ready pod. */
  private boolean place(String namespace, String label, String value, List<String> wanted) {
    var pods = fleet.api.pods().inNamespace(namespace).withLabel(label, value).list().getItems();
    if (pods.size() != wanted.size()
        || !pods.stream()
            .allMatch(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())) {
      return false;
    }
    var free = new HashSet<>(wanted);
    for (var pod : pods) {
      if (!free.remove(pod.getSpec().getNodeName())) {
        fleet.api.resource(pod).delete();
        return false;
      }
    }
    return true;
  }

  /** Starts a switchover as CloudNativePG's plugin does, and returns whether none is needed. */
  private boolean placePrimary() {
    var wanted = instanceOnFailingNode();
    var status =
        kubectl(
            "get", DATABASE, "-o", "jsonpath={.status['phase','readyInstances','currentPrimary']}");
    var healthy = "Cluster in healthy state 2 ";
    if (wanted.isEmpty() || !status.startsWith(healthy)) {
      return false;
    }
    if (status.equals(healthy + wanted.get())) {
      return true;
    }
    var switchover =
        "status: {phase: Switchover in progress, targetPrimary: %s, targetPrimaryTimestamp: '%s'}";
    kubectl(
        "patch",
        DATABASE,
        "--subresource=status",
        "--type=merge",
        "-p",
        switchover.formatted(wanted.get(), Instant.now()));
    return false;
  }

  private Optional<String> instanceOnFailingNode() {
    return fleet
        .api
        .pods()
        .inNamespace(NAMESPACE)
        .withLabel("cnpg.io/podRole", "instance")
        .list()
        .getItems()
        .stream()
        .filter(pod -> nodes.failing.equals(pod.getSpec().getNodeName()))
        .map(pod -> pod.getMetadata().getName())
        .findFirst();
  }

  private int lostWrites(List<Request> writes) {
    var query = "select id from writes where id >= " + writes.getFirst().start();
    Set<String> stored =
        kubectl(
                "exec",
                instanceOnFailingNode().orElseThrow(),
                "-c",
                "postgres",
                "--",
                "psql",
                "-At",
                "app",
                "-c",
                query)
            .lines()
            .collect(Collectors.toSet());
    return (int)
        writes.stream()
            .filter(write -> write.succeeded() && !stored.contains(String.valueOf(write.start())))
            .count();
  }

  private String kubectl(String... words) {
    return fleet.kubectl.run(List.of(words));
  }

  @Override
  public void close() {
    fleet.api.resourceList(applied).delete();
  }
}
