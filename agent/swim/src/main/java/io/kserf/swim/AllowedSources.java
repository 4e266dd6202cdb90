package io.kserf.swim;

import java.util.List;

/**
 * The addresses from which a member accepts messages, in addition to the checks of encryption keys
 * and labels. By default, all addresses are accepted, as in Serf.
 *
 * @param allowed the networks that packet sources and members must be in. An empty list allows all
 *     networks (memberlist's {@code CIDRsAllowed})
 * @param strictSources whether gossip is accepted only from the IP addresses of members, and a ping
 *     only if its reply address matches its source. This does not work with NAT, or with members
 *     that send from an address that they do not advertise
 */
public record AllowedSources(List<Cidr> allowed, boolean strictSources) {
  /** Accepts all addresses. */
  public static final AllowedSources OPEN = new AllowedSources(List.of(), false);

  public AllowedSources {
    allowed = List.copyOf(allowed);
  }

  /** Returns whether the address is in an allowed network. */
  public boolean allows(Address address) {
    return allowed.isEmpty() || allowed.stream().anyMatch(range -> range.contains(address));
  }
}
