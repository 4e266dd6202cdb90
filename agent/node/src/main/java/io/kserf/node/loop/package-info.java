/** The event loop and the timers that run the engine of a member. Internal to Kserf. */
@NullMarked
package io.kserf.node.loop;

import org.jspecify.annotations.NullMarked;
