/**
 * {@link io.kserf.serf.instance.SerfInstance} assembles the engine: a single-threaded state machine
 * that performs no I/O and reads no clock.
 */
@NullMarked
package io.kserf.serf.instance;

import org.jspecify.annotations.NullMarked;
