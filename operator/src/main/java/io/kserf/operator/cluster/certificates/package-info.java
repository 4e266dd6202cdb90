/**
 * The certificates by which the operator and the agents of one SerfCluster authenticate each other.
 */
@NullMarked
package io.kserf.operator.cluster.certificates;

import org.jspecify.annotations.NullMarked;
