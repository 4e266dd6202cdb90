/** Memberlist's wire format: the messages, and the codecs for packets and streams. */
@NullMarked
package io.kserf.swim.wire;

import org.jspecify.annotations.NullMarked;
