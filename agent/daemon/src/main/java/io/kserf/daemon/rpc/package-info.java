/**
 * The RPC server. It decides which clients may connect and for how long, executes their commands,
 * and drops the records that a client does not read.
 */
@NullMarked
package io.kserf.daemon.rpc;

import org.jspecify.annotations.NullMarked;
