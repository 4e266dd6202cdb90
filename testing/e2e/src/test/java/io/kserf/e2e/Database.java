package io.kserf.e2e;

import io.kserf.e2e.RequestLog.Request;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The CloudNativePG operator and the database that {@code testing/e2e/database} starts. */
record Database(Fleet fleet) {
  static final String OPERATOR_NAMESPACE = "cnpg-system";
  static final String OPERATOR_LEASE = "db9c8771.cnpg.io";
  private static final String OPERATOR = "deployment/cnpg-controller-manager";
  private static final String DATABASE = "clusters.postgresql.cnpg.io/db";

  /** The operator only prefers its node, so that a replacement can run elsewhere. */
  void preferForOperator(String node) {
    var placement =
        """
        spec: {template: {spec: {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
          {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}}]}}}}}
        """;
    kubectl("patch", OPERATOR, "-n", OPERATOR_NAMESPACE, "-p", placement.formatted(node));
    kubectl("rollout", "status", OPERATOR, "-n", OPERATOR_NAMESPACE, "--timeout=3m");
  }

  /** Whether an existing pod holds the operator's Lease. The holder has the form POD_UUID. */
  boolean hasLeadingOperator() {
    return fleet
        .holder(OPERATOR_NAMESPACE, OPERATOR_LEASE)
        .map(holder -> holder.replaceFirst("_.*", ""))
        .map(pod -> fleet.api.pods().inNamespace(OPERATOR_NAMESPACE).withName(pod).get())
        .isPresent();
  }

  /** Sets how long an isolated primary keeps serving its open sessions. */
  void setSmartShutdownTimeout(int seconds) {
    kubectl(
        "patch",
        DATABASE,
        "--type=merge",
        "-p",
        "spec: {smartShutdownTimeout: %d}".formatted(seconds));
  }

  /** Stops the database and the operator. Their volumes and CRDs remain. */
  void stop() {
    kubectl("delete", DATABASE);
    kubectl("delete", OPERATOR, "-n", OPERATOR_NAMESPACE);
  }

  /** The primary's node; empty unless both instances are healthy. */
  Optional<String> primaryNode() {
    return primary()
        .map(name -> fleet.api.pods().inNamespace(Drill.NAMESPACE).withName(name).get())
        .map(pod -> pod.getSpec().getNodeName());
  }

  private Optional<String> primary() {
    var status =
        kubectl(
            "get", DATABASE, "-o", "jsonpath={.status['phase','readyInstances','currentPrimary']}");
    var healthy = "Cluster in healthy state 2 ";
    return status.startsWith(healthy)
        ? Optional.of(status.substring(healthy.length()))
        : Optional.empty();
  }

  /** Starts a switchover as CloudNativePG's plugin does, and returns whether none is needed. */
  boolean placePrimary(String node) {
    var wanted = instanceOn(node);
    var current = primary();
    if (wanted.isEmpty() || current.isEmpty()) {
      return false;
    }
    if (current.equals(wanted)) {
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

  private Optional<String> instanceOn(String node) {
    return fleet
        .api
        .pods()
        .inNamespace(Drill.NAMESPACE)
        .withLabel("cnpg.io/podRole", "instance")
        .list()
        .getItems()
        .stream()
        .filter(pod -> node.equals(pod.getSpec().getNodeName()))
        .map(pod -> pod.getMetadata().getName())
        .findFirst();
  }

  /** Counts the acknowledged writes of a client that the database no longer has. */
  int lostWrites(RequestLog client, List<Request> writes) {
    var query = "select id from writes where client = '%s'".formatted(client.file().getFileName());
    Set<String> stored =
        kubectl("exec", "service/db-rw", "-c", "postgres", "--", "psql", "-At", "app", "-c", query)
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
}
