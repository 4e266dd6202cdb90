/** Go-style flags, durations and help texts, shared by the agent and the commands. */
@NullMarked
package io.kserf.daemon.flags;

import org.jspecify.annotations.NullMarked;
