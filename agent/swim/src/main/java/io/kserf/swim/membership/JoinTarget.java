package io.kserf.swim.membership;

import io.kserf.swim.Address;

/**
 * An address to join.
 *
 * @param name the name expected there, or empty; used in messages only, as Serf does not verify it
 */
public record JoinTarget(String name, Address address) {}
