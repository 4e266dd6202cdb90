/** Writes JSON exactly as the {@code serf} command does. */
@NullMarked
package io.kserf.cli.json;

import org.jspecify.annotations.NullMarked;
