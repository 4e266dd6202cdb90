/** Runs {@code kubectl} to reach the agents of a SerfCluster through the API server. */
@NullMarked
package io.kserf.cli.kubectl;

import org.jspecify.annotations.NullMarked;
