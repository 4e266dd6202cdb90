/** What all commands share: their interface, console, common flags and failures. */
@NullMarked
package io.kserf.cli.command;

import org.jspecify.annotations.NullMarked;
