/**
 * Multicast DNS discovery for {@code -discover}, compatible with Serf's agents. It follows RFC 6762
 * with Serf's deviations, and uses Netty's DNS codec.
 */
@NullMarked
package io.kserf.daemon.mdns;

import org.jspecify.annotations.NullMarked;
