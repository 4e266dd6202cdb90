/**
 * A network in virtual time that runs the production engine. Hosts start processes (a Serf member,
 * or only its SWIM layer), packets and streams travel between them under configurable conditions,
 * and hours pass in seconds.
 *
 * <p>Everything runs on the caller's thread, in an order that depends only on the seed. The same
 * seed and the same calls reproduce a run packet by packet.
 */
@NullMarked
package io.kserf.simulation;

import org.jspecify.annotations.NullMarked;
