package io.kserf.simulation;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Telemetry;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Identities;
import java.util.random.RandomGenerator;

/**
 * The services that a host provides to its process until the process stops.
 *
 * @param identities shared by all processes of the network
 * @param random private to this process, and derived from the simulation's seed
 */
public record HostServices(
    String name,
    Address address,
    Network network,
    Timers timers,
    Log log,
    Telemetry telemetry,
    Identities identities,
    RandomGenerator random) {

  /** Creates a process from the services of its host. */
  @FunctionalInterface
  public interface Boot<P extends HostProcess> {
    P boot(HostServices host);
  }
}
