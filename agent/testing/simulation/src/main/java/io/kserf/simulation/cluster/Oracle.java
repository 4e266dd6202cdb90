package io.kserf.simulation.cluster;

import io.kserf.serf.ClusterEvent;

/** An invariant of every run. Members are identified by their number in the cluster. */
interface Oracle {
  /** Called when a new process starts on this host. */
  default void onBoot(int host) {}

  /** Called when a member reports an event, before the event is applied to the views. */
  default void onEvent(int observer, ClusterEvent event) {}

  /** Called once per second. */
  default void inspect() {}
}
