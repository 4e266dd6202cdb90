package io.kserf.discovery;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Which members offer a service, and on which port.
 *
 * @param tags what such a member has at least, with exactly these values
 * @param port a number, or the name of the tag that has each member's port
 */
public record ServiceSelector(Map<String, String> tags, String port) {
  /** The tag with the name of the service that a member offers. */
  public static final String SERVICE_TAG = "service";

  /** The tag with the port of that service. */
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

  /**
   * @param tags if empty, members with the tag {@code service=NAME} are selected
   */
  public static ServiceSelector of(String service, Map<String, String> tags, String port) {
    return new ServiceSelector(tags.isEmpty() ? Map.of(SERVICE_TAG, service) : tags, port);
  }

  /**
   * The endpoints on members that are alive and not unreachable. If there are none, those on
   * unreachable members, and then those on members that have failed: if all fail at the same time,
   * the network of this program is the likely cause, and when it works again, calls succeed before
   * the cluster has noticed.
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

  /** Empty if the member does not tell a valid port: other programs write the tags. */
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
