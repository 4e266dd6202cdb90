package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The StatefulSets of failover.yaml, a simulated BMC for each node, and the sample policy that
 * fences.
 */
final class Failover implements AutoCloseable {
  private static final Path RESOURCES = Repository.path("deploy/e2e/failover.yaml");
  private static final String POLICY = "serfhealingpolicy/failover";
  private static final String WITHOUT_DISK = "pod ready elsewhere";
  private static final String WITH_DISK = "pod with a disk ready elsewhere";

  /** The time from a power cut until each of the two pods is ready on another node. */
  record Seconds(double withoutDisk, double withDisk) {}

  private final Fleet fleet;
  private final Path directory;
  private final Path disk;
  private final List<Process> bmcs = new ArrayList<>();

  Failover(Fleet fleet, Path directory) throws IOException {
    this.fleet = fleet;
    this.directory = directory;
    disk = fleet.cluster.disk("database");
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    for (var name : fleet.nodes()) {
      startBmc(name);
    }
    useSample();
  }

  /** Returns when both pods are ready on the node. */
  private void placePodsOn(String node) throws IOException {
    var resources = directory.resolve("failover.yaml");
    Files.writeString(resources, Files.readString(RESOURCES).replace("NODE]", node + "]"));
    fleet.kubectl("apply", "-f", resources.toString());
    for (var name : List.of("statefulset/database", "statefulset/diskless")) {
      fleet.kubectl("rollout", "status", "--timeout=2m", name);
    }
    fleet.times.until(
        "both pods are on " + node + ", which uses the disk",
        () ->
            fleet.isSettled()
                && isReadyOn("diskless-0", node::equals)
                && isReadyOn("database-0", node::equals)
                && usesDisk(node));
  }

  private void startBmc(String node) throws IOException {
    var port = Integer.toString(8440 + bmcs.size());
    var certificate = directory.resolve(node + ".crt");
    var uuid = node(node).getStatus().getNodeInfo().getSystemUUID();
    var script = Repository.path("deploy/e2e/cluster").toString();
    var command =
        List.of(
            fleet.cluster.helper().toString(),
            "bmc",
            port,
            certificate.toString(),
            script,
            node,
            uuid);
    bmcs.add(fleet.cluster.startOutside(directory.resolve(node + ".log"), command));
    await().atMost(Duration.ofMinutes(1)).until(() -> certificate.toFile().length() > 0);
    fleet.kubectl(
        "create",
        "secret",
        "generic",
        "bmc-" + node,
        "--from-literal=url=https://%s:%s".formatted(fleet.cluster.outside(), port),
        "--from-literal=username=admin",
        "--from-literal=password=secret",
        "--from-file=tls.crt=" + certificate);
  }

  /**
   * Applies the sample, changes only its mode and its delays, and waits for the preflight check.
   */
  void useSample() {
    fleet.apply("failover.yaml");
    int fence =
        fleet
            .api
            .resources(SerfHealingPolicy.class)
            .withName("failover")
            .get()
            .getSpec()
            .steps()
            .stream()
            .map(HealingStep::title)
            .toList()
            .indexOf("fence");
    fleet.kubectl(
        "patch",
        POLICY,
        "--type=json",
        "--patch=[{op: replace, path: /spec/steps/%d/after, value: 0s}]".formatted(fence));
    fleet.patch(POLICY, "spec: {mode: Enforce, recovery: {stableFor: 5s}, limits: {cooldown: 0s}}");
    fleet.kubectl("wait", "--for=condition=FencingReady", "--timeout=2m", POLICY);
  }

  /**
   * Replaces the steps by what users had to write before: a Job, here one that succeeds at once.
   */
  void useJob() {
    fleet.patch(
        POLICY,
        """
        spec: {steps: [{after: 0s, fence: {methods: [{job: {template: {spec: {restartPolicy: Never, containers: [\
        {name: power, image: "localhost/kserf-e2e:1", imagePullPolicy: Never, args: [wait, 0s]}]}}}}]}}, {outOfService: {}}]}\
        """);
  }

  /** Cuts the power of a node that runs both pods and leads everything. */
  Seconds cutPower(String label, boolean bootsByItself) throws IOException {
    var node = fleet.nodeOfLeadingOperator();
    placePodsOn(node);
    fleet.cluster.moveLeadersTo(node);
    fleet.times.note("leaders before the cut of " + node, fleet.leaders().toString());
    var cut = Instant.now();
    var loss = fleet.times.after("power cut, " + label);
    fleet.cluster.cutPower(node);
    loss.expect(WITHOUT_DISK, () -> isReadyOn("diskless-0", Predicate.not(node::equals)));
    awaitFailover(loss, node);
    if (!bootsByItself) {
      fleet.cluster.boot(node);
    }
    awaitReturn(node, cut);
    return new Seconds(loss.seconds(WITHOUT_DISK), loss.seconds(WITH_DISK));
  }

  /** Disconnects the database's node, which keeps writing to its disk until it is fenced. */
  void unplug() throws IOException {
    var node = pod("database-0").getSpec().getNodeName();
    var cut = Instant.now();
    var loss = fleet.times.after("link lost, the machine keeps writing");
    fleet.cluster.unplug(node);
    awaitFailover(loss, node);
    awaitReturn(node, cut);

    // Each line has a number, a node and a time. A second writer would repeat or skip numbers.
    var lines =
        Files.readAllLines(disk.resolve("lines")).stream().map(line -> line.split(" ")).toList();
    assertThat(IntStream.range(0, lines.size()))
        .as("the disk never had two writers")
        .allMatch(i -> lines.get(i)[0].equals(Integer.toString(i + 1)));
    var lastWrite = lines.stream().filter(line -> line[1].equals(node)).toList().getLast();
    assertThat(Instant.parse(lastWrite[2]))
        .as("the machine kept writing")
        .isAfter(cut.plusSeconds(5));
  }

  private void awaitFailover(Times.Race loss, String node) {
    loss.expect("SerfCluster: Failed", () -> fleet.isUnhealthy(node))
        .expect("machine off, pods released", () -> isOutOfService(node))
        .expect(WITH_DISK, () -> isReadyOn("database-0", Predicate.not(node::equals)))
        .await();
  }

  private void awaitReturn(String node, Instant cut) {
    fleet.times.until(
        "the node is Ready and gets pods again",
        () ->
            !usesDisk(node)
                && !isOutOfService(node)
                && !fleet.isTainted(node)
                && healing(node).outcome() == HealingOutcome.RECOVERED);
    assertThat(healing(node).steps())
        .as("outOfService reports a machine that has not rebooted")
        .noneMatch(step -> step.name().equals("outOfService") && step.detail() != null);
    fleet.awaitRecovery(node, cut);
  }

  private SerfHealingStatus healing(String node) {
    return fleet
        .api
        .resources(SerfHealing.class)
        .withField("spec.node.name", node)
        .list()
        .getItems()
        .stream()
        .max(Comparator.comparing(healing -> healing.getSpec().startTime()))
        .orElseThrow()
        .getStatus();
  }

  private Pod pod(String name) {
    return fleet.api.pods().inNamespace(Fleet.NAMESPACE).withName(name).get();
  }

  private boolean isReadyOn(String name, Predicate<String> node) {
    var pod = pod(name);
    return pod != null
        && !pod.isMarkedForDeletion()
        && Readiness.isPodReady(pod)
        && node.test(pod.getSpec().getNodeName());
  }

  private boolean usesDisk(String node) {
    return !node(node).getStatus().getVolumesInUse().isEmpty();
  }

  private boolean isOutOfService(String node) {
    return node(node).getSpec().getTaints().stream()
        .anyMatch(taint -> taint.getKey().equals("node.kubernetes.io/out-of-service"));
  }

  private Node node(String name) {
    return fleet.api.nodes().withName(name).get();
  }

  /** The volume is deleted only after its claim, and the claim only after the pod. */
  @Override
  public void close() {
    bmcs.forEach(Process::destroy);
    fleet.kubectl("delete", "--ignore-not-found", "--wait=false", "-f", RESOURCES.toString());
    fleet.kubectl("delete", "--ignore-not-found", "--wait=false", POLICY, "pvc/data-database-0");
    fleet
        .nodes()
        .forEach(node -> fleet.kubectl("delete", "--ignore-not-found", "secret", "bmc-" + node));
  }
}
