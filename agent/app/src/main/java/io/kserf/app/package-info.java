/** The main class of the program {@code kserf}, which runs the agent or a command. */
@NullMarked
package io.kserf.app;

import org.jspecify.annotations.NullMarked;
