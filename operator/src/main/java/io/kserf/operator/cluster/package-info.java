/**
 * The SerfCluster reconciler. It applies the workload of the agents ({@code workload}), observes
 * the cluster and decides what the agents do next ({@code plan}), and reports the result ({@code
 * members}, {@code status}).
 */
@NullMarked
package io.kserf.operator.cluster;

import org.jspecify.annotations.NullMarked;
