package io.kserf.spectator;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.wire.PushPullState;
import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.Message;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster as one member sees it.
 *
 * @param alive the addresses of live members, by name
 * @param gone the members that failed or left, which Serf remembers for a day
 * @param names the names of all members by address, except members that have been gone for more
 *     than 30 seconds. If two members share an address, the live member wins
 */
public record PeerView(
    SortedMap<String, Address> alive,
    SortedMap<String, MemberStatus> gone,
    Map<Address, String> names) {

  public PeerView {
    names = Map.copyOf(names);

    alive = Collections.unmodifiableSortedMap(alive);
    gone = Collections.unmodifiableSortedMap(gone);
  }

  /**
   * @param answer the answer to {@link SpectatedCluster#REQUEST}
   * @throws MalformedMessageException if the member does not run the system
   */
  static PeerView of(GossipSystem system, Message.PushPull answer) {
    PushPullState serf = system.serfStateIn(answer);
    var left = new HashSet<>(serf.leftMembers());
    var alive = new TreeMap<String, Address>();
    var gone = new TreeMap<String, MemberStatus>();
    serf.statusTimes()
        .keySet()
        .forEach(name -> gone.put(name, SpectatedCluster.gone(left.contains(name))));
    var names = new HashMap<Address, String>();
    for (Message.NodeState node : answer.nodes()) {
      Address address = SpectatedCluster.addressOf(node);
      MemberState state = MemberState.ofWire(node.state());
      if (state.isGone()) {
        boolean hasLeft = state == MemberState.LEFT || left.contains(node.name());
        gone.put(node.name(), SpectatedCluster.gone(hasLeft));
        names.putIfAbsent(address, node.name());
      } else {
        alive.put(node.name(), address);
        names.put(address, node.name());
        gone.remove(node.name());
      }
    }
    return new PeerView(alive, gone, names);
  }
}
