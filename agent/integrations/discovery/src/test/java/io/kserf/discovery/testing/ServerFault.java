package io.kserf.discovery.testing;

/** How a server goes. */
public enum ServerFault {
  /** Connections are refused from then on, as after a crash of the process. */
  KILLED,
  /** Connections are accepted and nothing answers, as after a machine has lost its power. */
  FROZEN,
  /** It leaves the cluster, and stops when all members know. */
  LEFT,
  /** It leaves the cluster, and stops when all clients know. */
  DRAINED
}
