/** The terminal and the signals of this process, and the layout of tables. */
@NullMarked
package io.kserf.cli.terminal;

import org.jspecify.annotations.NullMarked;
