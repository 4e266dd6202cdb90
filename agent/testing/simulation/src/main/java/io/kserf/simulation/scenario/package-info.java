/**
 * The scenarios of {@code kserf-sim}: clusters in virtual time, and their measurements. The same
 * seed of the same commit prints the same figures.
 */
@NullMarked
package io.kserf.simulation.scenario;

import org.jspecify.annotations.NullMarked;
