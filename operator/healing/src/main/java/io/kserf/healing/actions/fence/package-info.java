/** Runs a SerfFence: turns a machine off, releases what it held, and turns it on again. */
@NullMarked
package io.kserf.healing.actions.fence;

import org.jspecify.annotations.NullMarked;
