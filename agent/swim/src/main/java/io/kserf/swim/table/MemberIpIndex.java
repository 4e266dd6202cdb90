package io.kserf.swim.table;

import io.kserf.swim.Address;
import java.util.HashMap;
import java.util.Map;

/** Counts the members at each IP address. */
public final class MemberIpIndex {
  private final boolean enabled;
  private final Map<Address, Integer> counts = new HashMap<>();

  /**
   * @param enabled whether the index is used; it takes about a hundred bytes per address
   */
  public MemberIpIndex(boolean enabled) {
    this.enabled = enabled;
  }

  void add(Address address) {
    if (enabled) {
      counts.merge(address.host(), 1, Integer::sum);
    }
  }

  void remove(Address address) {
    if (enabled) {
      counts.computeIfPresent(address.host(), (host, count) -> count == 1 ? null : count - 1);
    }
  }

  public boolean contains(Address address) {
    return counts.containsKey(address.host());
  }
}
