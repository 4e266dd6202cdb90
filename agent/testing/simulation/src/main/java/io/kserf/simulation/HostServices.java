package io.kserf.simulation;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Telemetry;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Identities;
import java.util.random.RandomGenerator;

/**
 * What a host provides to its process, until the process ends.
 *
 * @param identities one set for the whole network
 * @param random the process's own, derived from the simulation's seed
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
