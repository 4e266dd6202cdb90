package io.kserf.examples;

import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds the instances of a service by tags: a member that offers {@code orders} on port 8080
 * carries {@code service=orders} and {@code port=8080}.
 *
 * <p>There is no registry: every member knows the whole cluster, so a search only reads memory. A
 * crashed instance is still found until the cluster has detected the failure, some seconds with the
 * LAN profile; so a client should try another one when the first does not answer.
 */
public final class ServiceDiscovery {
  private final Serf serf;

  public ServiceDiscovery(Serf serf) {
    this.serf = serf;
  }

  /** The config of a member that offers {@code service} on {@code port} of its own address. */
  public static SerfConfig offer(SerfConfig config, String service, int port) {
    return config.tag("service", service).tag("port", String.valueOf(port));
  }

  /** The addresses of the service on members that are alive, sorted. */
  public List<Address> find(String service) {
    return find(service, serf.members());
  }

  /** As {@link #find(String)}, but in the given list. */
  static List<Address> find(String service, List<SerfMember> members) {
    return members.stream()
        .filter(member -> member.isAlive() && member.tag("service").equals(service))
        .flatMap(member -> endpointOf(member).stream())
        .sorted(Comparator.comparing(Address::toString))
        .toList();
  }

  /** One of the instances, chosen at random so that they share the load. */
  public Optional<Address> pick(String service) {
    List<Address> found = find(service);
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of(found.get(ThreadLocalRandom.current().nextInt(found.size())));
  }

  /**
   * Other programs write the tags: a member without a usable port is left out, and causes no
   * exception.
   */
  private static Optional<Address> endpointOf(SerfMember member) {
    try {
      return Optional.of(member.address().withPort(Integer.parseInt(member.tag("port"))));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** {@code NAME BIND SEED}: offers {@code orders}, and prints all addresses that do. */
  public static void main(String[] args) {
    SerfConfig config = offer(SerfConfig.lan().name(args[0]).bind(args[1]), "orders", 8080);
    try (Serf serf = Serf.create(config)) {
      serf.join(List.of(args[2]));
      System.out.println("orders is offered by " + new ServiceDiscovery(serf).find("orders"));
      serf.awaitStop();
    }
  }
}
