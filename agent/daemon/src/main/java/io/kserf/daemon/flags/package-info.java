/** Command line flags and help texts in the style of Go programs. The commands use them, too. */
@NullMarked
package io.kserf.daemon.flags;

import org.jspecify.annotations.NullMarked;
