/**
 * The commands that inspect or change an agent with a request or two, such as {@code join}, {@code
 * tags} and {@code keys}.
 */
@NullMarked
package io.kserf.cli.admin;

import org.jspecify.annotations.NullMarked;
