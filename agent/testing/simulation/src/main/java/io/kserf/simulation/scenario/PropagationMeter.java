package io.kserf.simulation.scenario;

import io.kserf.serf.ClusterEvent;
import io.kserf.simulation.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures when each member of a cluster gets a user event, for one event at a time. */
final class PropagationMeter {
  private static final Duration CURVE_STEP = Duration.ofMillis(5);

  /** Within this time gossip reaches almost all members; the others wait for a push/pull. */
  private static final Duration GOSSIP_TIME = Duration.ofSeconds(15);

  private final VirtualCluster cluster;
  private final List<Long> arrivals = new ArrayList<>();
  private String eventName = "";
  private long sentNanos;

  PropagationMeter(VirtualCluster cluster) {
    this.cluster = cluster;
    cluster.watch(
        (observer, event) -> {
          if (event instanceof ClusterEvent.User user && user.name().equals(eventName)) {
            arrivals.add(cluster.network().time().nowNanos() - sentNanos);
          }
        });
  }

  /** Sends an event, and returns when all members have it, or gossip is over. */
  void send(String name) {
    eventName = name;
    arrivals.clear();
    sentNanos = cluster.network().time().nowNanos();
    int sender = cluster.network().random().nextInt(size());
    cluster.process(sender).serf().userEvent(name, new byte[64], false);
    cluster.network().time().runUntil(this::isEverywhere, GOSSIP_TIME);
  }

  private int size() {
    return cluster.hosts().size();
  }

  boolean isEverywhere() {
    return arrivals.size() == size();
  }

  /** Adds the time until this share of all members had the event, if so many got it. */
  void addTime(double share, Percentiles samples) {
    int enough = (int) Math.ceil(share * size());
    if (arrivals.size() >= enough) {
      samples.add(Duration.ofNanos(arrivals.get(enough - 1)).toMillis());
    }
  }

  /** Draws how many members had the event at each moment, in units of {@code unit} members. */
  void draw(Chart.Curve curve, double unit) {
    long next = 0;
    for (int i = 0; i < arrivals.size(); i++) {
      if (arrivals.get(i) >= next || i == arrivals.size() - 1) {
        curve.point(arrivals.get(i) / 1e9, (i + 1) / unit);
        next = arrivals.get(i) + CURVE_STEP.toNanos();
      }
    }
  }

  /**
   * The formula of HashiCorp's page on convergence: a logistic curve over rounds of gossip, five a
   * second to three members each.
   */
  static Figure formula(int members, double loss, double share) {
    double odds = (members + 1) * share / (1 - share);
    return Figure.seconds(0.2 * Math.log(odds) / (3 * (1 - loss)));
  }
}
