/**
 * The operator as a process: startup and shutdown, dependency wiring, health checks and metrics.
 */
@NullMarked
package io.kserf.operator.runtime;

import org.jspecify.annotations.NullMarked;
