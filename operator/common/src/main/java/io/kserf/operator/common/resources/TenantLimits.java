package io.kserf.operator.common.resources;

import java.time.Duration;

/** What one namespace may cost the operator. docs/concepts/security.md lists the same limits. */
public final class TenantLimits {
  /** The reason of the condition of an object that is over a limit. */
  public static final String EXCEEDED = "LimitExceeded";

  /** Unfinished SerfEvents. */
  public static final int EVENTS = 200;

  /** Unfinished SerfQueries. Each may hold a connection to an agent, and 32 KiB of answers. */
  public static final int QUERIES = 50;

  /** SerfHandlers. Each has a watch for its pods, and one for each of its ConfigMaps. */
  public static final int HANDLERS = 50;

  /** SerfServices. Each has an endpoint for every member that it selects. */
  public static final int SERVICES = 20;

  /** Pods that SerfHandlers select. A pod counts once for each SerfHandler. */
  public static final int SELECTED_PODS = 10_000;

  /** The receivers of all messages that are being delivered. */
  public static final int RECEIVERS = 2 * SELECTED_PODS;

  /** The pods on one node that healing reads. A kubelet runs 110 pods by default. */
  public static final int PODS_PER_NODE = 500;

  /** The Services, and the endpoints and ports of their slices, that healing reads. */
  public static final int ENDPOINTS = 20_000;

  /** The Leases that one fence releases. */
  public static final int LEASES = 100;

  /** The objects of a kind over its limit that get a status. Further objects wait without one. */
  public static final int REPORTED = 50;

  /** The size of one field of the metadata or spec, in characters. The schemas allow less. */
  public static final int FIELD_SIZE = 32 << 10;

  /** The concurrent reconciliations for each kind. */
  public static final int THREADS = 4;

  /** How much longer a message waits for its next check, for each unfinished message before it. */
  public static final Duration PACE = Duration.ofMillis(50);

  private TenantLimits() {}
}
