/**
 * Serf's wire format on top of memberlist's: user messages, push/pull state, metadata and ack
 * payloads. Each value encodes and decodes itself, in the same msgpack dialect as memberlist.
 *
 * <p>The byte arrays in these values are shared and must not be modified. Where the wire
 * distinguishes nil from empty, {@code null} represents nil.
 */
@NullMarked
package io.kserf.serf.wire;

import org.jspecify.annotations.NullMarked;
