package io.kserf.swim.membership;

import io.kserf.swim.Address;

/**
 * An address to join.
 *
 * @param name the expected name of the member, or empty. It is used only in messages, because Serf
 *     does not verify it
 */
public record JoinTarget(String name, Address address) {}
