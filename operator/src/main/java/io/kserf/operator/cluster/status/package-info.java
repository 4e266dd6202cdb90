/** Computes and writes the status and the conditions of a SerfCluster. */
@NullMarked
package io.kserf.operator.cluster.status;

import org.jspecify.annotations.NullMarked;
