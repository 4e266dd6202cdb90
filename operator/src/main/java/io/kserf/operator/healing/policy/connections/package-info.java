/**
 * Runs {@code kserf reset-connections} on every node for {@code traffic.resetConnections}, and
 * tells it which nodes to watch. The nodes decide by themselves when to reset a connection.
 */
@NullMarked
package io.kserf.operator.healing.policy.connections;

import org.jspecify.annotations.NullMarked;
