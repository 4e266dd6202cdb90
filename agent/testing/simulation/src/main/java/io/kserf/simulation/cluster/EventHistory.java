package io.kserf.simulation.cluster;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.SerfMember;
import io.kserf.simulation.cluster.ObservedStatuses.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that each subscriber's events are consistent: only an alive member fails, no member joins
 * twice, and no user event is delivered twice.
 */
final class EventHistory implements Oracle {
  private static final String LEGAL = "each subscriber's history is a legal path";
  private static final String ONCE = "no event is delivered twice";

  private final ObservedStatuses views;
  private final List<Set<UserEvent>> delivered = new ArrayList<>();

  private record UserEvent(long lamportTime, String name, int payload) {}

  EventHistory(ObservedStatuses views) {
    this.views = views;
  }

  @Override
  public void onBoot(int host) {
    while (delivered.size() <= host) {
      delivered.add(new HashSet<>());
    }
    delivered.set(host, new HashSet<>());
  }

  @Override
  public void onEvent(int observer, ClusterEvent event) {
    switch (event) {
      case ClusterEvent.Members members ->
          members.members().forEach(member -> check(observer, members.kind(), member));
      case ClusterEvent.User user -> {
        var key = new UserEvent(user.lamportTime(), user.name(), Arrays.hashCode(user.payload()));
        if (!delivered.get(observer).add(key)) {
          throw new OracleViolatedException(
              ONCE, "n%d gets the user event %s again".formatted(observer, user.name()));
        }
      }
      case ClusterEvent.Query query -> {}
    }
  }

  private void check(int observer, Kind kind, SerfMember member) {
    Status before = views.of(observer, views.numberOf(member.name()));
    if (!isLegal(before, kind)) {
      throw new OracleViolatedException(
          LEGAL,
          "n%d reports %s of %s, which was %s for it"
              .formatted(observer, kind.text(), member.name(), before));
    }
  }

  private static boolean isLegal(Status before, Kind kind) {
    return switch (kind) {
      case JOIN -> before != Status.ALIVE;
      case FAILED, UPDATE, UNREACHABLE, REACHABLE -> before == Status.ALIVE;
      case LEAVE -> before == Status.ALIVE || before == Status.FAILED;
      case REAP -> before == Status.FAILED || before == Status.LEFT;
    };
  }
}
