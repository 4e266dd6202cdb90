package io.kserf.healing.evidence;

import io.kserf.operator.common.agents.AgentReports;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the probes that exchange data with canaries: {@link LargePacketProbes} and {@link
 * ServiceProbes}. Not thread-safe.
 */
public final class EchoMonitor {
  private final LargePacketProbes largePackets;
  private final ServiceProbes services;
  private final InstantSource clock;
  private Instant leadingSince;

  /**
   * No method blocks. Each callback is called later, exactly once, on the thread of the monitor. It
   * gets an empty value if the request has failed.
   */
  public interface Effects {
    AgentReports reports();

    /**
     * @param then gets the addresses that have answered the agent's request
     */
    void probeEcho(
        String agent, List<String> addresses, boolean large, Consumer<Optional<List<String>>> then);

    /**
     * @param then gets the address and port of the canaries' Service, if it exists
     */
    void readCanaryService(Consumer<Optional<String>> then);

    /** Like {@link #readCanaryService}, but first creates the Service or replaces its port. */
    void applyCanaryService(int port, Consumer<Optional<String>> then);
  }

  EchoMonitor(Effects effects, InstantSource clock) {
    this.clock = clock;
    largePackets = new LargePacketProbes(effects, clock);
    services = new ServiceProbes(effects, clock);
    leadingSince = clock.instant();
  }

  /** A standby probes too, so that it knows where the probes have worked when it takes over. */
  void run(EchoRound round, boolean leads) {
    if (!leads) {
      leadingSince = clock.instant();
    }
    largePackets.results.startRound(round, leadingSince);
    services.results.startRound(round, leadingSince);
    if (!round.observers().isEmpty()) {
      largePackets.run(round);
      services.run(round, leads);
    }
  }

  /** See {@link PodNetworkMonitor.Result#unproven}. */
  List<String> unproven(List<Canary> canaries) {
    return Stream.concat(
            firstUnproven(canaries, largePackets.results)
                .map("large packets have not reached %s yet"::formatted)
                .stream(),
            firstUnproven(canaries, services.results)
                .map("%s has not reached the canaries' Service yet"::formatted)
                .stream())
        .toList();
  }

  private static Optional<String> firstUnproven(List<Canary> canaries, EchoResults results) {
    return canaries.stream()
        .map(Canary::node)
        .filter(node -> results.lastPass(node).isEmpty())
        .min(Comparator.naturalOrder());
  }

  /** See {@link EchoResults#conclude}. A fault of a node's pods outranks a fault of its clients. */
  EchoResults.Conclusion conclude(int quorum, int limit) {
    var ofPods = largePackets.conclude(quorum, limit);
    var ofClients = services.conclude(quorum, limit);
    var failures = new HashMap<>(ofClients.failures());
    failures.putAll(ofPods.failures());
    return new EchoResults.Conclusion(failures, ofPods.widespread().or(ofClients::widespread));
  }

  /** Returns the results of the echo probe that shows this fault, if there is one. */
  Optional<EchoResults> resultsOf(GrayFailure.Kind kind) {
    return switch (kind) {
      case LARGE_PACKETS_LOST -> Optional.of(largePackets.results);
      case SERVICES_UNREACHABLE -> Optional.of(services.results);
      default -> Optional.empty();
    };
  }
}
