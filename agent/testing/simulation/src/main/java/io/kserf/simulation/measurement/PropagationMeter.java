package io.kserf.simulation.measurement;

import io.kserf.serf.ClusterEvent;
import io.kserf.simulation.NetworkConditions;
import io.kserf.simulation.cluster.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures when each member of a cluster gets a user event, for one event at a time. */
public final class PropagationMeter {

  /** Within this time gossip reaches almost all members; the others wait for a push/pull. */
  private static final Duration GOSSIP_TIME = Duration.ofSeconds(15);

  private final VirtualCluster cluster;
  private final List<Long> arrivals = new ArrayList<>();
  private String eventName = "";
  private long sentNanos;

  public PropagationMeter(VirtualCluster cluster) {
    this.cluster = cluster;
    cluster.watch(
        (observer, event) -> {
          if (event instanceof ClusterEvent.User user && user.name().equals(eventName)) {
            arrivals.add(cluster.time().nowNanos() - sentNanos);
          }
        });
  }

  /**
   * Sends an event, and returns when all members have it or gossip has finished. The packet loss
   * ends then too, before it causes false failures.
   */
  public void send(String name, double loss) {
    cluster.network().setConditions(NetworkConditions.lan().withLoss(loss));
    eventName = name;
    arrivals.clear();
    sentNanos = cluster.time().nowNanos();
    int sender = cluster.random().nextInt(size());
    cluster.process(sender).serf().userEvent(name, new byte[64], false);
    cluster.time().runUntil(() -> arrivals.size() == size(), GOSSIP_TIME);
    cluster.network().setConditions(NetworkConditions.lan());
  }

  private int size() {
    return cluster.hosts().size();
  }

  /**
   * Records the time until this share of the members had the event, if the event reached that many.
   */
  public void addTime(double share, Percentiles samples) {
    int enough = (int) Math.ceil(share * size());
    if (arrivals.size() >= enough) {
      samples.add(Duration.ofNanos(arrivals.get(enough - 1)).toMillis());
    }
  }

  /**
   * The formula from HashiCorp's convergence simulator: a logistic curve over gossip rounds, with
   * five rounds per second and three peers per round.
   */
  public static Measurement formula(int members, double loss, double share) {
    double odds = (members + 1) * share / (1 - share);
    return Measurement.seconds(0.2 * Math.log(odds) / (3 * (1 - loss)));
  }
}
