/**
 * A cluster of Serf members on the virtual network, and the oracles that check its invariants. A
 * violated invariant ends the run.
 */
@NullMarked
package io.kserf.simulation.cluster;

import org.jspecify.annotations.NullMarked;
