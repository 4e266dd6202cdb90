/**
 * The {@code kserf-sim} command and its scenarios. The same seed on the same commit prints the same
 * results.
 */
@NullMarked
package io.kserf.simulation.scenario;

import org.jspecify.annotations.NullMarked;
