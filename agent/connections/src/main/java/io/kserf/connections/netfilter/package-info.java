/** Linux's connection tracking and nftables, through netlink and raw sockets. */
@NullMarked
package io.kserf.connections.netfilter;

import org.jspecify.annotations.NullMarked;
