/**
 * A msgpack reader and writer that are compatible with Serf's Go libraries and safe for untrusted
 * input. Gossip and RPC both use them.
 */
@NullMarked
package io.kserf.swim.msgpack;

import org.jspecify.annotations.NullMarked;
