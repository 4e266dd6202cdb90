/**
 * The RPC server through which the operator tells each node which other nodes to watch, and
 * collects its results.
 */
@NullMarked
package io.kserf.connections.sync;

import org.jspecify.annotations.NullMarked;
