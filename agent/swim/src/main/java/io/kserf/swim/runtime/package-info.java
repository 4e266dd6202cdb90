/**
 * The environment that the protocol runs in: the interfaces that the shell and the delegate
 * implement, and the timers, streams and error handling built on them.
 */
@NullMarked
package io.kserf.swim.runtime;

import org.jspecify.annotations.NullMarked;
