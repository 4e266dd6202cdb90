/**
 * Dissemination: the broadcast queue, the gossip schedule, and the packets that carry broadcasts.
 */
@NullMarked
package io.kserf.swim.gossip;

import org.jspecify.annotations.NullMarked;
