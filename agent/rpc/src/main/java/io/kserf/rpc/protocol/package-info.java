/** The messages of Serf's RPC protocol and their msgpack encoding, for both clients and servers. */
@NullMarked
package io.kserf.rpc.protocol;

import org.jspecify.annotations.NullMarked;
