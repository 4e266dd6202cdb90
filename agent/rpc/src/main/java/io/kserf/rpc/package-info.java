/** The client for Serf's RPC protocol. Start with {@link io.kserf.rpc.RpcClient}. */
@NullMarked
package io.kserf.rpc;

import org.jspecify.annotations.NullMarked;
