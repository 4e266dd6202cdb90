/**
 * What every part of the engine shares: settings, time, randomness, the log, and the listener that
 * the shell implements.
 */
@NullMarked
package io.kserf.serf.runtime;

import org.jspecify.annotations.NullMarked;
