/**
 * Invariants of every run. Each simulated cluster is checked against all of them; a violation ends
 * the run.
 */
@NullMarked
package io.kserf.simulation.oracle;

import org.jspecify.annotations.NullMarked;
