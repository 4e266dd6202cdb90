/**
 * The SWIM protocol with the Lifeguard extensions, as one state machine per member.
 *
 * <p>{@link io.kserf.swim.instance.Swim} is single-threaded. It performs no I/O, reads no clock and
 * has no random source of its own. A shell implements the interfaces in {@link
 * io.kserf.swim.runtime} and calls the instance from one thread at a time.
 */
@NullMarked
package io.kserf.swim.instance;

import org.jspecify.annotations.NullMarked;
