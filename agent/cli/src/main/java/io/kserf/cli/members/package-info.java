/** The commands that show members and their events: {@code members} and {@code monitor}. */
@NullMarked
package io.kserf.cli.members;

import org.jspecify.annotations.NullMarked;
