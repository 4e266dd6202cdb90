/** Instruments that measure a simulated cluster, and the table that shows the results. */
@NullMarked
package io.kserf.simulation.measurement;

import org.jspecify.annotations.NullMarked;
