/** Follows clusters that run elsewhere, without joining them. */
@NullMarked
package io.kserf.operator.cluster.spectator;

import org.jspecify.annotations.NullMarked;
