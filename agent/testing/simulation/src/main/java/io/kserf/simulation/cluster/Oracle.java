package io.kserf.simulation.cluster;

import io.kserf.serf.ClusterEvent;

/** An invariant of every run. Members are identified by their number in the cluster. */
interface Oracle {
  /** A new process starts on this host. */
  default void onBoot(int host) {}

  /** A member reports an event; the views are still those before it. */
  default void onEvent(int observer, ClusterEvent event) {}

  /** A second has passed. */
  default void inspect() {}
}
