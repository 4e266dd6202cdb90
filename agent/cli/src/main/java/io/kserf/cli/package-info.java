/** The command line, with the arguments and the output of {@code serf}. */
@NullMarked
package io.kserf.cli;

import org.jspecify.annotations.NullMarked;
