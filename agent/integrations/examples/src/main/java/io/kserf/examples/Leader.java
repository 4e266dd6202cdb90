package io.kserf.examples;

import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.serf.SerfMember;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Chooses a leader without a vote: the first member by name that is alive and has the role. All
 * members see the same cluster, so they choose the same leader, and replace it within seconds if it
 * fails.
 *
 * <p>This is not consensus. While a change propagates, and during a network partition, two members
 * may both act as leader. Use it only for work that is safe to do twice, such as sending a report,
 * cleaning up or refreshing a cache.
 */
public final class Leader {
  private final Serf serf;
  private final String role;

  public Leader(Serf serf, String role) {
    this.serf = serf;
    this.role = role;
  }

  /** Returns the leader's name, or an empty result if no member has the role. */
  public Optional<String> current() {
    return leaderAmong(serf.members());
  }

  private Optional<String> leaderAmong(List<SerfMember> members) {
    return members.stream()
        .filter(member -> member.isAlive() && member.tag("role").equals(role))
        .map(SerfMember::name)
        .sorted()
        .findFirst();
  }

  /** Returns whether this member is the leader. Check this before each unit of work. */
  public boolean isHere() {
    return current().equals(Optional.of(serf.localMember().name()));
  }

  /** Calls {@code listener} with the current leader and each new leader. The listener may block. */
  public void onChange(Consumer<String> listener) {
    var announced = new AtomicReference<>(Optional.<String>empty());
    serf.watchMembers()
        .subscribe(
            cluster -> {
              Optional<String> now = leaderAmong(cluster.members());
              if (!now.equals(announced.getAndSet(now))) {
                now.ifPresent(listener);
              }
            });
  }

  /** Prints the leader whenever it changes. Arguments: {@code NAME BIND SEED}. */
  public static void main(String[] args) {
    SerfConfig config = SerfConfig.lan().name(args[0]).bind(args[1]).tag("role", "reporter");
    try (Serf serf = Serf.create(config)) {
      new Leader(serf, "reporter").onChange(name -> System.out.println(name + " leads"));
      serf.join(List.of(args[2]));
      serf.awaitStop();
    }
  }
}
