/**
 * Reads a cluster without joining it. {@link io.kserf.spectator.Spectator} follows members and
 * events, and {@link io.kserf.spectator.ViewCollector} checks whether all members agree.
 */
@NullMarked
package io.kserf.spectator;

import org.jspecify.annotations.NullMarked;
