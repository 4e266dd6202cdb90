package io.kserf.simulation.cluster;

import io.kserf.serf.ClusterEvent;
import io.kserf.simulation.VirtualHost;

/** Receives each event of the cluster's members as soon as it is reported. */
@FunctionalInterface
public interface EventWatch {
  void onEvent(VirtualHost<SerfProcess> observer, ClusterEvent event);
}
