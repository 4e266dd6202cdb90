package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The StatefulSets of failover.yaml, a simulated BMC for each node, and the sample policy that
 * fences.
 */
final class Failover implements AutoCloseable {
  private static final Path RESOURCES = Repository.path("testing/e2e/failover.yaml");
  private static final String POLICY = "serfhealingpolicy/failover";
  private static final String WITHOUT_DISK = "pod ready elsewhere";
  private static final String WITH_DISK = "pod with a disk ready elsewhere";

  private static final String FINALIZED_POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: finalized, finalizers: [example.org/keep]}
      spec:
        nodeName: %s
        containers: [{name: wait, image: "localhost/kserf-e2e:1", imagePullPolicy: Never, args: [wait, 1h]}]
      """;

  private static final String PROTECTION =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: keep-database}
      spec:
        matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}]}
        validations: [{expression: "oldObject.metadata.name != 'database-0'"}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: keep-database}
      spec: {policyName: keep-database, validationActions: [Deny]}
      """;

  /** The time from a power cut until each of the two pods is ready on another node. */
  record Seconds(double withoutDisk, double withDisk) {}

  private final Fleet fleet;
  private final Path directory;
  private final Path disk;
  private final Bmcs bmcs;

  Failover(Fleet fleet, Path directory) throws IOException {
    this.fleet = fleet;
    this.directory = directory;
    disk = fleet.cluster.disk("database");
    fleet.kubectl("delete", "serfhealingpolicies,serfhealings", "--all");
    bmcs = new Bmcs(fleet, directory);
    useSample();
  }

  /** Returns when both pods are ready on the node. */
  void placePodsOn(String node) throws IOException {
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

  /**
   * Applies the sample, and waits for the preflight check. All nodes are control plane nodes here.
   */
  void useSample() {
    fleet.apply("failover.yaml");
    fleet.allowControlPlaneFence(POLICY);
    fleet.patch(POLICY, "spec: {mode: Enforce, recovery: {stableFor: 5s}, limits: {cooldown: 0s}}");
    fleet.kubectl("wait", "--for=condition=FencingReady", "--timeout=2m", POLICY);
  }

  /** Replaces the steps by a Job that succeeds at once. */
  void useJob() {
    fleet.patch(
        POLICY,
        """
        spec: {steps: [{after: 0s, fence: {allowControlPlane: true, methods: [{job: {template: {spec: {restartPolicy: Never, containers: [\
        {name: power, image: "localhost/kserf-e2e:1", imagePullPolicy: Never, args: [wait, 0s]}]}}}}]}}]}\
        """);
  }

  /** Replaces the steps by a fence whose only proof is the cloud controller's taint. */
  void useShutdownTaint() {
    fleet.patch(
        POLICY, "spec: {steps: [{taint: {}}, {after: 30s, fence: {acceptShutdownTaint: true}}]}");
  }

  /** Cuts the power of a node that runs both pods and leads everything, and boots it in the end. */
  Seconds cutPower(String label) throws IOException {
    var node = fleet.nodeOfLeadingOperator();
    placePodsOn(node);
    fleet.cluster.moveLeadersTo(node);
    fleet.times.note("leaders before the cut of " + node, fleet.leaders().toString());
    var cut = Instant.now();
    var loss = fleet.times.after("power cut, " + label);
    fleet.cluster.cutPower(node);
    loss.expect(WITHOUT_DISK, () -> isReadyOn("diskless-0", Predicate.not(node::equals)));
    awaitFailover(loss, node);
    fleet.cluster.boot(node);
    awaitReturn(node, cut);
    return new Seconds(loss.seconds(WITHOUT_DISK), loss.seconds(WITH_DISK));
  }

  /**
   * Disconnects the database's node, which keeps writing to its disk until it is fenced. Its BMC
   * refuses one request, and one of its pods has a finalizer.
   */
  void unplug() throws IOException {
    var node = pod("database-0").getSpec().getNodeName();
    fleet.api.resourceList(FINALIZED_POD.formatted(node)).inNamespace(Fleet.NAMESPACE).create();
    fleet.kubectl("wait", "--for=condition=Ready", "--timeout=2m", "pod/finalized");
    var cut = Instant.now();
    var loss = fleet.times.after("link lost, the machine keeps writing");
    fleet.cluster.unplug(node);
    bmcs.refuseOnce(node);
    awaitFailover(loss, node);
    awaitReturn(node, cut);
    assertThat(bmcs.log()).containsSubsequence(node + " Refused", node + " ForceOff", node + " On");
    fleet.patch("pod/finalized", "metadata: {finalizers: null}");
    assertOneWriter(node, cut);
  }

  /**
   * Disconnects the database's node while its pod cannot be deleted. The machine must not stay off.
   */
  void unplugWhileDeletionIsRefused() throws IOException {
    var node = pod("database-0").getSpec().getNodeName();
    fleet.kubectl(
        "patch",
        POLICY,
        "--type=json",
        "--patch=[{op: add, path: /spec/steps/2/after, value: 0s}, {op: add, path: /spec/steps/2/timeout, value: 15s}]");
    var protection = fleet.api.resourceList(PROTECTION).create();
    var cut = Instant.now();
    try {
      fleet.cluster.unplug(node);
      fleet.times.until(
          "the machine is back although its release was refused",
          () -> fleet.fences().anyMatch(it -> it.returnTime() != null));
      assertThat(fleet.fences().map(SerfFenceStatus::releaseFailure))
          .singleElement()
          .asString()
          .contains("keep-database");
    } finally {
      fleet.api.resourceList(protection).delete();
    }
    fleet.times.until(
        "the database runs again",
        () -> fleet.haveAllFencesEnded() && isReadyOn("database-0", _ -> true));
    assertOneWriter(node, cut);
    fleet.kubectl("delete", "serffences", "--all");
    fleet.awaitRecovery(node, cut);
  }

  /** Asserts that the node kept writing after its link was cut, but never beside its successor. */
  void assertOneWriter(String node, Instant cut) throws IOException {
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

  /**
   * Drains a node and shuts it down, as for a repair. The fence must leave it off, even when the
   * fence is deleted.
   */
  void drainAndShutDown() throws IOException {
    var node =
        fleet.nodes().stream()
            .filter(name -> !name.equals(fleet.nodeOfLeadingOperator()))
            .findFirst()
            .orElseThrow();
    var before = bmcs.log();
    var start = Instant.now();
    fleet.patch(POLICY, "spec: {evidence: {rebootTimeout: 1s}}");
    fleet.kubectl(
        "drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--force", "--timeout=3m");
    fleet.cluster.command("node", "shutdown", node);
    fleet.times.until(
        "the fence has released the drained node",
        () -> fleet.fences().anyMatch(it -> it.phase() == SerfFenceStatus.Phase.RELEASED));
    assertThat(bmcs.log()).isEqualTo(before);

    // An active healing would create another fence.
    fleet.kubectl("delete", "--timeout=2m", "serfhealingpolicies,serfhealings", "--all");
    fleet.kubectl("delete", "--timeout=1m", "serffences", "--all");
    assertThat(isOutOfService(node)).as("the taint of a deleted fence").isFalse();

    fleet.cluster.boot(node);
    fleet.kubectl("uncordon", node);
    fleet.awaitRecovery(node, start);
    fleet.times.until("the drained node's agent is alive", fleet::isWhole);
    assertThat(bmcs.log()).isEqualTo(before);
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
    fleet.times.until("the fence has ended", fleet::haveAllFencesEnded);
    assertThat(fleet.fences().map(it -> it.condition("Ready").orElseThrow().message()))
        .as("the machine has rebooted")
        .containsExactly("the node is back");
    fleet.kubectl(
        "delete", "serffences", "--all"); // Otherwise the third fence of a node would be refused.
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

  Pod pod(String name) {
    return fleet.api.pods().inNamespace(Fleet.NAMESPACE).withName(name).get();
  }

  boolean isReadyOn(String name, Predicate<String> node) {
    var pod = pod(name);
    return pod != null
        && !pod.isMarkedForDeletion()
        && Readiness.isPodReady(pod)
        && node.test(pod.getSpec().getNodeName());
  }

  private boolean usesDisk(String node) {
    return !node(node).getStatus().getVolumesInUse().isEmpty();
  }

  boolean isOutOfService(String node) {
    return node(node).getSpec().getTaints().stream()
        .anyMatch(taint -> taint.getKey().equals("node.kubernetes.io/out-of-service"));
  }

  private Node node(String name) {
    return fleet.api.nodes().withName(name).get();
  }

  /** The volume is deleted only after its claim, and the claim only after the pod. */
  @Override
  public void close() {
    bmcs.close();
    fleet.kubectl("delete", "--ignore-not-found", "--wait=false", "-f", RESOURCES.toString());
    fleet.kubectl("delete", "--ignore-not-found", "--wait=false", POLICY, "pvc/data-database-0");
  }
}
