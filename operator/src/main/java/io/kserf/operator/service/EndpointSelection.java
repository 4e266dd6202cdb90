package io.kserf.operator.service;

import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.api.v1alpha1.service.EndpointPort;
import io.kserf.api.v1alpha1.service.SerfServiceSpec;
import io.kserf.node.address.HostPort;
import io.kserf.operator.agents.membership.MemberMatcher;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.service.EndpointSlices.EndpointSliceKey;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The endpoints that follow from the members of a cluster.
 *
 * @param groups the endpoints by IP family and ports; within a group by address
 * @param ready how many members are alive
 * @param leaving how many members leave, or are on nodes that are drained
 * @param unusable members that match but cannot be endpoints, with the reason, by name
 */
public record EndpointSelection(
    Map<EndpointSliceKey, SortedMap<String, MemberEndpoint>> groups,
    int ready,
    int leaving,
    SortedMap<String, String> unusable) {

  private static final int MAX_PORT = 65_535;

  /** The syntax of a label value, which a zone must follow. */
  private static final Pattern ZONE =
      Pattern.compile("[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?");

  public EndpointSelection {
    groups = Collections.unmodifiableMap(groups);
    unusable = Collections.unmodifiableSortedMap(new TreeMap<>(unusable));
  }

  /**
   * A member that is alive, as most agents see it, is an endpoint. Unreachable members are left
   * out, unless no other member is ready: the alarm may be false. A member that leaves, or whose
   * node is drained, continues to serve its connections.
   *
   * @param drainedNodes names of nodes
   * @throws IllegalArgumentException with a message for the status, if the selector is malformed
   */
  public static EndpointSelection of(
      SerfServiceSpec spec, Collection<ObservedMember> members, Set<String> drainedNodes) {
    var reachable =
        members.stream().filter(member -> !Boolean.TRUE.equals(member.unreachable())).toList();
    var selection = select(spec, reachable, drainedNodes);
    return selection.ready() > 0 ? selection : select(spec, members, drainedNodes);
  }

  private static EndpointSelection select(
      SerfServiceSpec spec, Collection<ObservedMember> members, Set<String> drainedNodes) {
    var selector = MemberMatcher.of(spec.memberSelector());
    var groups =
        new TreeMap<EndpointSliceKey, SortedMap<String, MemberEndpoint>>(
            Comparator.comparing(EndpointSliceKey::label));
    var unusable = new TreeMap<String, String>();
    int ready = 0;
    int leaving = 0;
    for (var member :
        members.stream().sorted(Comparator.comparing(ObservedMember::name)).toList()) {
      boolean isServing =
          member.status() == ObservedMemberStatus.ALIVE
              || member.status() == ObservedMemberStatus.LEAVING;
      if (!isServing || !selector.matches(member)) {
        continue;
      }
      boolean isLeaving =
          member.status() == ObservedMemberStatus.LEAVING || drainedNodes.contains(member.name());
      try {
        var endpoint = endpointOf(member, isLeaving);
        var endpoints =
            groups.computeIfAbsent(sliceKey(spec, member, endpoint), _ -> new TreeMap<>());
        // If two members share an address, the first by name becomes the endpoint, unless it is
        // leaving.
        endpoints.merge(
            endpoint.address(), endpoint, (first, next) -> first.leaving() ? next : first);
        ready += isLeaving ? 0 : 1;
        leaving += isLeaving ? 1 : 0;
      } catch (ProblemException e) {
        unusable.put(member.name(), e.problem().message());
      }
    }
    return new EndpointSelection(groups, ready, leaving, unusable);
  }

  /**
   * Whether the zones of all endpoints are known, so that traffic may stay in its zone. A tag that
   * Kubernetes does not accept as a zone does not count.
   */
  public boolean knowsAllZones() {
    return groups.values().stream()
        .flatMap(endpoints -> endpoints.values().stream())
        .allMatch(
            endpoint -> endpoint.zone().filter(zone -> ZONE.matcher(zone).matches()).isPresent());
  }

  private static ProblemException unusable(String why) {
    return ProblemException.permanent("UnusableMember", why);
  }

  private static MemberEndpoint endpointOf(ObservedMember member, boolean leaving) {
    var memberAddress = member.address();
    var host = HostPort.tryParse(memberAddress).map(HostPort::host).orElse("");
    InetAddress address;
    try {
      address = InetAddress.ofLiteral(host);
    } catch (IllegalArgumentException e) {
      throw unusable("its address %s is not an IP address".formatted(memberAddress));
    }
    if (address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || address.isAnyLocalAddress()
        || address.isMulticastAddress()) {
      throw unusable("Kubernetes does not accept endpoints at %s".formatted(host));
    }
    boolean external = Boolean.TRUE.equals(member.external());
    return new MemberEndpoint(
        member.name(),
        NetUtil.toAddressString(address),
        leaving,
        external ? Optional.empty() : Optional.of(member.name()),
        Optional.ofNullable(member.zone()));
  }

  private static EndpointSliceKey sliceKey(
      SerfServiceSpec spec, ObservedMember member, MemberEndpoint endpoint) {
    var ports = spec.ports().stream().map(port -> portNumber(port, member)).toList();
    return new EndpointSliceKey(endpoint.address().contains(":") ? "IPv6" : "IPv4", ports);
  }

  private static int portNumber(EndpointPort port, ObservedMember member) {
    var tag = Optional.ofNullable(port.portFromTag()).map(member.tags()::get);
    if (tag.isEmpty()) {
      return port.port();
    }
    try {
      int number = Integer.parseInt(tag.get());
      if (number >= 1 && number <= MAX_PORT) {
        return number;
      }
    } catch (NumberFormatException e) {
      // The exception below reports the invalid tag.
    }
    throw unusable(
        "its tag %s is not a port number: %s".formatted(port.portFromTag(), shortened(tag.get())));
  }

  private static String shortened(String text) {
    return text.length() <= 20 ? text : text.substring(0, 20) + "…";
  }

  /**
   * A member as an endpoint.
   *
   * @param address without port
   * @param leaving whether it serves its connections and should get no new ones
   * @param node the Kubernetes node of that member; empty if it is outside the cluster
   * @param zone of the member; empty if it is not known
   */
  public record MemberEndpoint(
      String member,
      String address,
      boolean leaving,
      Optional<String> node,
      Optional<String> zone) {}
}
