package io.kserf.discovery;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Selects the members that offer a service, and the port of that service.
 *
 * @param tags the tags that a member must have, with exactly these values
 * @param port a port number, or the name of the tag that contains each member's port
 */
public record ServiceSelector(Map<String, String> tags, String port) {
  /** The tag that contains the name of the service that a member offers. */
  public static final String SERVICE_TAG = "service";

  /** The tag that contains the port of the service. */
  public static final String PORT_TAG = "port";

  private static final int MAX_PORT = 65_535;

  private static final List<Predicate<SerfMember>> PREFERENCES =
      List.of(
          member -> member.isAlive() && !member.isUnreachable(),
          SerfMember::isUnreachable,
          member -> member.status() == MemberStatus.FAILED);

  public ServiceSelector {
    tags = Map.copyOf(tags);
  }

  /** Selects members with the tags {@code service=NAME} and {@code port=NUMBER}. */
  public static ServiceSelector named(String service) {
    return of(service, Map.of(), PORT_TAG);
  }

  /** Selects members with the given tags or, if none are given, with {@code service=NAME}. */
  public static ServiceSelector of(String service, Map<String, String> tags, String port) {
    return new ServiceSelector(tags.isEmpty() ? Map.of(SERVICE_TAG, service) : tags, port);
  }

  /**
   * Returns the endpoints on alive, reachable members. If there are none, falls back to unreachable
   * members, and then to failed members. When all members fail at once, the likely cause is the
   * client's own network, and once it recovers, calls succeed before the cluster notices.
   */
  List<ServiceEndpoint> select(List<SerfMember> members) {
    return PREFERENCES.stream()
        .map(preference -> select(members, preference))
        .filter(endpoints -> !endpoints.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private List<ServiceEndpoint> select(List<SerfMember> members, Predicate<SerfMember> preference) {
    return members.stream()
        .filter(preference)
        .filter(member -> member.tags().entrySet().containsAll(tags.entrySet()))
        .flatMap(member -> endpointOf(member).stream())
        .toList();
  }

  /** Returns an empty result if the port is invalid, because other programs write the tags. */
  private Optional<ServiceEndpoint> endpointOf(SerfMember member) {
    boolean isFixed = port.chars().allMatch(Character::isDigit);
    try {
      int number = Integer.parseInt(isFixed ? port : member.tag(port));
      return number < 1 || number > MAX_PORT
          ? Optional.empty()
          : Optional.of(
              new ServiceEndpoint(member.name(), member.address().ipText(), number, member.tags()));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
