/**
 * Builds and signs outgoing HTTP requests. The agent, the commands and the operator share this
 * package; it is not part of the RPC API.
 */
@NullMarked
package io.kserf.webhook;

import org.jspecify.annotations.NullMarked;
