package io.kserf.discovery.testing;

/** How a server goes down. */
public enum ServerFault {
  /** Connections are refused from then on, as after a crash of the process. */
  KILLED,
  /** Requests get no response, as after a power failure. */
  FROZEN,
  /** The server leaves the cluster, and stops once all members have seen the leave. */
  LEFT,
  /** The server leaves the cluster, and stops once all clients have seen the leave. */
  DRAINED
}
