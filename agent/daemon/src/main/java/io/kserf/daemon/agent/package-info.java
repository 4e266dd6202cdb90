/** The agent's additions to a member: files, event handlers, join retries, and request logging. */
@NullMarked
package io.kserf.daemon.agent;

import org.jspecify.annotations.NullMarked;
