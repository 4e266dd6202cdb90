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
 * Finds the instances of a service by their tags. A member that offers {@code orders} on port 8080
 * has the tags {@code service=orders} and {@code port=8080}.
 *
 * <p>There is no registry. Every member knows the whole cluster, so a lookup only reads memory. A
 * crashed instance is listed until the cluster detects the failure, which takes a few seconds with
 * the LAN profile, so a client should retry with another instance.
 */
public final class ServiceDiscovery {
  private final Serf serf;

  public ServiceDiscovery(Serf serf) {
    this.serf = serf;
  }

  /** Configures a member to announce that it offers {@code service} on {@code port}. */
  public static SerfConfig offer(SerfConfig config, String service, int port) {
    return config.tag("service", service).tag("port", String.valueOf(port));
  }

  /** Returns the sorted addresses of the service on members that are alive. */
  public List<Address> find(String service) {
    return find(service, serf.members());
  }

  /** Like {@link #find(String)}, but searches the given members. */
  static List<Address> find(String service, List<SerfMember> members) {
    return members.stream()
        .filter(member -> member.isAlive() && member.tag("service").equals(service))
        .flatMap(member -> endpointOf(member).stream())
        .sorted(Comparator.comparing(Address::toString))
        .toList();
  }

  /** Returns a random instance, so that the instances share the load. */
  public Optional<Address> pick(String service) {
    List<Address> found = find(service);
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of(found.get(ThreadLocalRandom.current().nextInt(found.size())));
  }

  /** Skips a member without a valid port, because other programs write the tags. */
  private static Optional<Address> endpointOf(SerfMember member) {
    try {
      return Optional.of(member.address().withPort(Integer.parseInt(member.tag("port"))));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Offers {@code orders} and prints all of its instances. Arguments: {@code NAME BIND SEED}. */
  public static void main(String[] args) {
    SerfConfig config = offer(SerfConfig.lan().name(args[0]).bind(args[1]), "orders", 8080);
    try (Serf serf = Serf.create(config)) {
      serf.join(List.of(args[2]));
      System.out.println("orders is offered by " + new ServiceDiscovery(serf).find("orders"));
      serf.awaitStop();
    }
  }
}
