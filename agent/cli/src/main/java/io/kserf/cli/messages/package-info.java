/** The commands that send events and queries, and collect the responses. */
@NullMarked
package io.kserf.cli.messages;

import org.jspecify.annotations.NullMarked;
