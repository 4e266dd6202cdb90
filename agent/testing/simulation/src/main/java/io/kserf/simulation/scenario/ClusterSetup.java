package io.kserf.simulation.scenario;

import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Timing;
import io.kserf.swim.WireOptions;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Creates clusters according to the options, formed and idle. */
final class ClusterSetup {
  private static final Duration FORMING_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration IDLE_TIME = Duration.ofSeconds(20);

  /** Clusters of this size or larger do not compress messages, which halves the time of a run. */
  private static final int LARGE = 200;

  /**
   * Larger clusters start already established, because forming them would take longer than most
   * scenarios.
   */
  private static final int MAX_FORMED = 2_000;

  private ClusterSetup() {}

  /**
   * @throws IllegalStateException if the members do not form one cluster
   */
  static VirtualCluster formed(Options options, long seed) {
    return formed(options, seed, UnaryOperator.identity());
  }

  /**
   * @param changes adjusts each member's configuration
   */
  static VirtualCluster formed(Options options, long seed, UnaryOperator<SwimConfig> changes) {
    if (startsSettled(options)) {
      return settled(options, seed, changes);
    }
    var cluster = unstarted(options, seed, changes);
    cluster.form(Duration.ofMillis(options.nodes() < LARGE ? 20 : 5));
    if (!cluster.runUntilViewsAgree(FORMING_TIMEOUT)) {
      throw new IllegalStateException(
          "%d members with seed %d have not formed one cluster in %s"
              .formatted(options.nodes(), seed, FORMING_TIMEOUT));
    }
    cluster.run(IDLE_TIME);
    return cluster;
  }

  /** An established cluster of any size. */
  private static VirtualCluster settled(
      Options options, long seed, UnaryOperator<SwimConfig> changes) {
    var cluster = unstarted(options, seed, changes);
    cluster.settle();
    cluster.run(IDLE_TIME);
    return cluster;
  }

  /** Whether a cluster of this size starts as an established one, if the scenario allows it. */
  static boolean startsSettled(Options options) {
    return options.nodes() > MAX_FORMED;
  }

  /**
   * In a very large cluster push/pulls would take most of the simulation's time. Gossip alone has
   * to reach all members.
   */
  static SwimConfig withoutPushPulls(SwimConfig config) {
    Timing t = config.timing();
    var timing =
        new Timing(
            t.tcpTimeout(),
            t.indirectChecks(),
            t.retransmitMult(),
            t.suspicionMult(),
            t.suspicionMaxTimeoutMult(),
            Duration.ZERO,
            t.probeInterval(),
            t.probeTimeout(),
            t.awarenessMaxMultiplier(),
            t.gossipInterval(),
            t.gossipNodes(),
            t.gossipToTheDeadTime());
    return new SwimConfig(
        config.name(),
        config.advertise(),
        config.protocolCurrent(),
        config.wireOptions(),
        timing,
        config.allowedSources(),
        config.pacing(),
        config.detection());
  }

  /** Creates the hosts without starting their processes. */
  private static VirtualCluster unstarted(
      Options options, long seed, UnaryOperator<SwimConfig> changes) {
    var wireOptions = WireOptions.SERF.withCompression(options.nodes() < LARGE);
    UnaryOperator<SwimConfig> settings =
        lan -> {
          var config = SwimConfig.of(options.profile(), lan.name(), lan.advertise());
          return changes.apply(
              config
                  .withWireOptions(wireOptions)
                  .withPacing(options.pacing())
                  .withExtendedDetection(!options.serfPacing()));
        };
    var cluster = new VirtualCluster(seed, options.nodes(), settings);
    cluster.forgetEvents();
    if (startsSettled(options)) {
      cluster.setSerfSettings(serf -> serf.withCoordinates(false));
    }
    return cluster;
  }
}
