package io.kserf.simulation;

import io.kserf.serf.ClusterEvent;

/** Receives each event of the cluster's members as soon as it is reported. */
@FunctionalInterface
public interface EventWatch {
  void onEvent(VirtualHost<SerfProcess> observer, ClusterEvent event);
}
