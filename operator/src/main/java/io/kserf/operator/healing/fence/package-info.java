/**
 * Turns machines off, releases what they held, and turns them on again. {@link
 * io.kserf.operator.healing.fence.FenceController} has the phases of a SerfFence, {@link
 * io.kserf.operator.healing.fence.FenceGate} the conditions for turning a machine off, and {@link
 * io.kserf.operator.healing.fence.FenceExecutor} the I/O.
 */
@NullMarked
package io.kserf.operator.healing.fence;

import org.jspecify.annotations.NullMarked;
