/** The queues from which Serf's messages are gossiped, and the Lamport clocks that order them. */
@NullMarked
package io.kserf.serf.gossip;

import org.jspecify.annotations.NullMarked;
