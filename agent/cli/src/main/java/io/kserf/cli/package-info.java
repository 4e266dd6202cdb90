/**
 * The {@code kserf} command line. It accepts the arguments of {@code serf} and prints the same
 * output.
 */
@NullMarked
package io.kserf.cli;

import org.jspecify.annotations.NullMarked;
