package io.kserf.e2e;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.binaries.Repository;
import io.kserf.e2e.Recovery.Downtime;
import io.kserf.e2e.RequestLog.Losses;
import io.kserf.e2e.RequestLog.Request;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Runs {@link Workload}s on a cluster, and measures what their clients lose during a fault. */
final class Drill implements AutoCloseable {
  static final String NAMESPACE = "default";

  /**
   * Between two outages, this policy keeps the pods that reset connections running. Restarting them
   * would slow down the next run.
   */
  private static final String OBSERVER = "connections";

  /** Kubernetes alone replaces the pods of a dead node after about six minutes. */
  private static final Duration LONGEST_OUTAGE = Duration.ofMinutes(8);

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

  final Database database;
  private final Fleet fleet;
  private final Map<Workload, RequestLog> logs = new EnumMap<>(Workload.class);
  private final List<HasMetadata> applied = new ArrayList<>();
  private Nodes nodes;

  /** Starts the workloads. {@link #close} does not remove the database or move CoreDNS back. */
  Drill(Fleet fleet, Nodes nodes, List<Workload> workloads) {
    this.fleet = fleet;
    this.nodes = nodes;
    database = new Database(fleet);
    workloads.forEach(one -> logs.put(one, new RequestLog(fleet.cluster.disk("requests-" + one))));
    if (workloads.contains(Workload.DNS)) {
      kubectl(
          "patch", "deployment/coredns", "-n", "kube-system", "-p", nodes.fillIn(DNS_PLACEMENT));
    }
    if (hasDatabase()) {
      fleet.cluster.startDatabase(nodes.failing, nodes.stable);
      placeDatabaseOperator(nodes.client);
    }
    applyWorkloads();
    restore();
  }

  private void applyWorkloads() {
    applied.clear();
    var servers = Repository.read(Repository.path("testing/e2e/workloads.yaml"));
    var yaml = nodes.fillIn(servers).replace("COUNT", String.valueOf(fleet.nodes().size()));
    apply(
        fleet.api.resourceList(yaml).items().stream()
            .filter(server -> uses(server.getMetadata().getName()))
            .toList());
    logs.forEach(this::startClient);
  }

  private boolean uses(String service) {
    return logs.keySet().stream().anyMatch(workload -> workload.service.equals(service));
  }

  /** The node that the next fault hits. */
  String failingNode() {
    return nodes.failing;
  }

  RequestLog log(Workload workload) {
    return Objects.requireNonNull(logs.get(workload));
  }

  private void startClient(Workload workload, RequestLog log) {
    var node = workload.hasClientOnFailingNode() ? nodes.failing : nodes.client;
    var file = log.file();
    var yaml =
        CLIENT.formatted(
            workload, node, workload.kind, target(workload), file.getFileName(), file.getParent());
    apply(fleet.api.resourceList(yaml).items());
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

  private void apply(List<HasMetadata> objects) {
    applied.addAll(fleet.api.resourceList(objects).inNamespace(NAMESPACE).serverSideApply());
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
            losses.put(workload, Losses.of(sent, start, end, lostWrites(workload, sent))));
    return losses;
  }

  /**
   * Measures an outage that lasts until the awaited workloads are served again, and then returns
   * the cluster to its initial state.
   *
   * @param sample as for {@link #measure(Optional, Injection)}
   */
  Map<Workload, Recovery> measure(Optional<String> sample, Outage outage, List<Workload> awaited) {
    placeDatabaseOperator(outage == Outage.OFF_WITH_OPERATOR ? nodes.failing : nodes.client);
    sample.ifPresent(this::enforce);
    removeObserver();
    awaitSteadyClients();
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    var start = Instant.now();
    System.out.printf("%s %s: %s%n", start, outage.description, sample.orElse("Kubernetes alone"));
    fleet.cluster.command(nodes.fillIn(outage.command).split(" ", -1));
    await()
        .atMost(LONGEST_OUTAGE.plusMinutes(1))
        .pollInterval(Duration.ofSeconds(2))
        .until(
            () ->
                awaited.stream().map(logs::get).allMatch(RequestLog::isSteady)
                    || Instant.now().isAfter(start.plus(LONGEST_OUTAGE)));
    var end = Instant.now();

    // A fence reboots a machine that was cut off, which also restores its link.
    if (outage != Outage.CUT_OFF || sample.filter(Drill::fences).isEmpty()) {
      fleet.cluster.cutPower(nodes.failing);
      fleet.cluster.boot(nodes.failing);
    }
    if (!awaited.contains(Workload.POOL)) {
      // This client could hang for a quarter of an hour.
      kubectl("delete", "pods", "--selector=client=" + Workload.POOL);
    }
    sample.ifPresent(this::addObserver);
    removePolicy();
    fleet.awaitRecovery(nodes.failing, start);
    followPrimary();
    restore();
    return recoveries(start, end, load);
  }

  /**
   * Swaps the roles of the database's nodes after a failover, which is faster than a switchover.
   */
  private void followPrimary() {
    awaitThat("the database is healthy", () -> database.primaryNode().isPresent());
    if (database.primaryNode().equals(Optional.of(nodes.stable))) {
      nodes = new Nodes(nodes.stable, nodes.second, nodes.client, nodes.failing);
      applyWorkloads();
    }
  }

  private void addObserver(String sample) {
    if (resetsConnections(sample)) {
      fleet.apply("reset-connections.yaml");
    }
  }

  private void removeObserver() {
    fleet.kubectl("delete", "--ignore-not-found", "serfhealingpolicy/" + OBSERVER);
  }

  /** Writes after the end are checked too, because the old primary has started again since then. */
  private Map<Workload, Recovery> recoveries(Instant start, Instant end, double load) {
    var requests = new EnumMap<Workload, List<Request>>(Workload.class);
    logs.forEach((workload, log) -> requests.put(workload, log.read(start, Instant.now())));
    var all = requests.values().stream().flatMap(List::stream).toList();
    var recoveries = new EnumMap<Workload, Recovery>(Workload.class);
    requests.forEach(
        (workload, sent) ->
            recoveries.put(
                workload,
                new Recovery(
                    Downtime.of(sent, start, end),
                    lostWrites(workload, sent),
                    Recovery.countStaleWrites(sent, all),
                    load)));
    return recoveries;
  }

  private int lostWrites(Workload workload, List<Request> sent) {
    return workload.writes() ? database.lostWrites(logs.get(workload), sent) : 0;
  }

  private boolean hasDatabase() {
    return logs.keySet().stream().anyMatch(Workload::writes);
  }

  private void placeDatabaseOperator(String node) {
    database.preferForOperator(node);
    awaitThat(
        "CloudNativePG's operator leads on " + node,
        () ->
            place(
                    Database.OPERATOR_NAMESPACE,
                    "app.kubernetes.io/name",
                    "cloudnative-pg",
                    List.of(node))
                && database.hasLeadingOperator());
  }

  private void enforce(String sample) {
    var policy = "serfhealingpolicy/" + fleet.apply(sample);
    fleet.patch(policy, "spec: {mode: Enforce}");
    fleet.kubectl("wait", "--for=condition=HealingAllowed", "--timeout=2m", policy);
    if (fences(sample)) {
      var labels = fleet.api.nodes().withName(nodes.failing).get().getMetadata().getLabels();
      if (labels.containsKey("node-role.kubernetes.io/control-plane")) {
        fleet.allowControlPlaneFence(policy);
      }
      fleet.kubectl("wait", "--for=condition=FencingReady", "--timeout=2m", policy);
    }
    if (contains(sample, "grayFailures:")) {
      fleet.kubectl("wait", "--for=condition=GrayFailure=False", "--timeout=5m", policy);
    }
    if (resetsConnections(sample)) {
      fleet.kubectl("wait", "--for=condition=ConnectionResetReady", "--timeout=2m", policy);
    }
  }

  private static boolean resetsConnections(String sample) {
    return contains(sample, "resetConnections:");
  }

  private static boolean fences(String sample) {
    return contains(sample, "redfish:");
  }

  private static boolean contains(String sample, String field) {
    return Repository.read(Repository.path("deploy/samples/" + sample)).contains(field);
  }

  /** A new policy is used for each run, because a policy remembers the failures of its nodes. */
  private void removePolicy() {
    awaitThat("all fences have ended", fleet::haveAllFencesEnded);
    fleet.kubectl(
        "delete",
        "serfhealingpolicies,serfhealings,serffences",
        "--field-selector=metadata.name!=" + OBSERVER);
  }

  private void restore() {
    removePolicy();
    fleet.awaitRecovery(nodes.failing, Instant.MIN);
    awaitThat("all agents are alive", fleet::isWhole);
    if (uses("replicas")) {
      awaitThat("a replica on each node", () -> place(NAMESPACE, "app", "replicas", fleet.nodes()));
    }
    if (uses("single")) {
      awaitThat(
          "the single replica is back",
          () -> place(NAMESPACE, "app", "single", List.of(nodes.failing)));
    }
    awaitThat(
        "no pod has annotations of the step replacePods",
        () ->
            fleet.api.pods().inNamespace(NAMESPACE).list().getItems().stream()
                .flatMap(pod -> pod.getMetadata().getAnnotations().keySet().stream())
                .noneMatch(key -> key.startsWith("kserf.io/")));
    if (logs.containsKey(Workload.DNS)) {
      var wanted = List.of(nodes.failing, nodes.stable);
      awaitThat("CoreDNS is back", () -> place("kube-system", "k8s-app", "kube-dns", wanted));
    }
    if (hasDatabase()) {
      awaitThat("the database's primary is back", () -> database.placePrimary(nodes.failing));
    }
    awaitSteadyClients();
  }

  private void awaitSteadyClients() {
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

  private String kubectl(String... words) {
    return fleet.kubectl.run(List.of(words));
  }

  @Override
  public void close() {
    removeObserver();
    fleet.api.resourceList(applied).delete();
  }
}
