package io.kserf.e2e;

import java.util.Locale;

/**
 * The columns of the scoreboard: a Service, and a client that sends it ten requests per second and
 * waits up to 10 s for each. Every Service has a pod on the failing node.
 * testing/e2e/workloads.yaml and testing/e2e/database define the servers.
 */
enum Workload {
  REPLICAS("several replicas", "http", "replicas"),
  SINGLE("one replica", "http", "single"),
  /** The client runs on the failing node, so it sends nothing while that node is off or paused. */
  LOCAL("node-local Service", "http", "local"),
  DNS("DNS", "dns", "kubernetes"),
  KEPT("kept connections", "kept-http", "replicas"),
  DATABASE("database writes", "postgres", "db-rw"),
  /** Runs apart from the other workloads: see {@link Store}. */
  STORE("NATS, with resets", "nats", "nats"),
  /** The only client that waits without a limit, for connections and for answers. */
  POOL("database writes without timeouts", "postgres-without-timeouts", "db-rw"),
  /** The client runs on the failing node, so it still reaches a primary that is cut off. */
  LOCAL_WRITER("database writes from the primary's node", "postgres", "db-rw");

  final String description;

  /** The kind of request, for {@code helper call}. */
  final String kind;

  /** The name of the Service in the namespace {@code default}. */
  final String service;

  Workload(String description, String kind, String service) {
    this.description = description;
    this.kind = kind;
    this.service = service;
  }

  boolean writes() {
    return this == STORE || kind.startsWith("postgres");
  }

  boolean hasClientOnFailingNode() {
    return this == LOCAL || this == LOCAL_WRITER;
  }

  /** The name in options and result files. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
