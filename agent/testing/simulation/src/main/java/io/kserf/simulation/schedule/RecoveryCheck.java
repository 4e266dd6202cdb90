package io.kserf.simulation.schedule;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.MemberStatus;
import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.OracleViolatedException;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Checks that a cluster works after an attack. Some members change their tags, send identical
 * events and leave, and all other members must see that within two push/pull periods.
 */
final class RecoveryCheck {
  private static final String RULE =
      "after an attack tags, events and leaves arrive everywhere within two push/pull periods";

  private static final Duration GOSSIP_TIME = Duration.ofSeconds(5);
  private static final int EQUAL_EVENTS = 5;
  private static final String TAG = "after";
  private static final int MAX_SENDERS = 10;

  private final VirtualCluster cluster;
  private final List<VirtualHost<SerfProcess>> senders;

  /** Events by observer and sender. */
  private final int[][] received;

  RecoveryCheck(VirtualCluster cluster) {
    this.cluster = cluster;
    int stride = Math.max(1, cluster.hosts().size() / MAX_SENDERS);
    this.senders =
        cluster.hosts().stream()
            .filter(host -> number(host) % stride == 0)
            .limit(MAX_SENDERS)
            .toList();
    this.received = new int[cluster.hosts().size()][cluster.hosts().size()];
  }

  private int number(VirtualHost<SerfProcess> host) {
    return cluster.views().numberOf(host.name());
  }

  void check() {
    cluster.watch(
        (observer, event) -> {
          if (event instanceof ClusterEvent.User user && user.name().startsWith(TAG)) {
            int sender = Integer.parseInt(user.name().substring(TAG.length()));
            received[number(observer)][sender]++;
          }
        });
    for (var sender : senders) {
      sender
          .process()
          .serf()
          .setTags(Map.of(TAG, sender.name()), cluster.traced(sender, "set tags"));
      // The first events synchronise Lamport clocks that differ, as after a partition.
      sender.process().serf().userEvent("first", new byte[0], false);
    }
    requireArrival("the tags of", senders, RecoveryCheck::seesTags);
    cluster.run(GOSSIP_TIME);
    for (var sender : senders) {
      for (int i = 0; i < EQUAL_EVENTS; i++) {
        sender.process().serf().userEvent(TAG + number(sender), new byte[0], false);
      }
    }
    requireArrival(
        "all events of",
        senders,
        (observer, sender) -> received[number(observer)][number(sender)] == EQUAL_EVENTS);
    var leaving = senders.getLast();
    leaving.process().serf().leave(cluster.traced(leaving, "leave"));
    requireArrival(
        "the leave of",
        List.of(leaving),
        (observer, left) -> observer.process().statusOf(left.name()) == MemberStatus.LEFT);
  }

  private void requireArrival(
      String what,
      List<VirtualHost<SerfProcess>> whose,
      BiPredicate<VirtualHost<SerfProcess>, VirtualHost<SerfProcess>> hasArrived) {
    Predicate<VirtualHost<SerfProcess>> isComplete =
        observer -> whose.stream().allMatch(sender -> hasArrived.test(observer, sender));
    Duration limit = cluster.longestPushPullPeriod().multipliedBy(2);
    cluster.runUntil(() -> cluster.hosts().stream().allMatch(isComplete), limit);
    for (var sender : whose) {
      for (var observer : cluster.hosts()) {
        if (!hasArrived.test(observer, sender)) {
          throw new OracleViolatedException(
              RULE, "%s has not received %s %s".formatted(observer.name(), what, sender.name()));
        }
      }
    }
  }

  private static boolean seesTags(
      VirtualHost<SerfProcess> observer, VirtualHost<SerfProcess> sender) {
    var member = observer.process().serf().member(sender.name());
    return member != null && member.tag(TAG).equals(sender.name());
  }
}
