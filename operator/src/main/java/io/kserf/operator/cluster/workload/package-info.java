/**
 * The Kubernetes objects that run the agents of a SerfCluster: the DaemonSet with its pods and
 * nodes, the configuration Secret, the Service and the PodMonitor.
 */
@NullMarked
package io.kserf.operator.cluster.workload;

import org.jspecify.annotations.NullMarked;
