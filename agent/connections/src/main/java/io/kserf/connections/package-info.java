/**
 * {@code kserf reset-connections}: keeps the connections of one node away from the pods of dead
 * nodes. It runs in its own container, the only one with the capabilities NET_ADMIN and NET_RAW.
 * {@link io.kserf.connections.ResetController} has the rules, and docs/guides/reset-connections.md
 * explains them.
 */
@NullMarked
package io.kserf.connections;

import org.jspecify.annotations.NullMarked;
