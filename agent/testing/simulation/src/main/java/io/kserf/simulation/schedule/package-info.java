/**
 * Fault schedules: what happens to a cluster, as lines of text that can be saved, repeated, and
 * shortened to the steps that break a rule.
 */
@NullMarked
package io.kserf.simulation.schedule;

import org.jspecify.annotations.NullMarked;
