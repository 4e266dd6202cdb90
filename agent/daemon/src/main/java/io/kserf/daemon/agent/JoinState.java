package io.kserf.daemon.agent;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.node.Serf;
import io.kserf.serf.MemberStatus;

/**
 * Tracks whether an agent has found its cluster. Thread-safe.
 *
 * <p>An agent without seeds forms its own cluster. An agent with seeds has joined once any seed
 * responds, even the agent itself: the first agents of a new cluster are each other's seeds and
 * must not wait for each other to be ready. An agent that only knows members from its snapshot has
 * joined once another member is alive. The agent does not wait for {@code -discover}, because the
 * first agent on a network finds nothing.
 *
 * <p>An agent never goes back to not having joined. Otherwise a partition would make all isolated
 * agents unready at once, adding a second outage and blocking a rollout that might fix the first.
 */
public final class JoinState {
  private final boolean hasSeeds;
  private volatile boolean firstAttemptDone;
  private volatile boolean joined;

  JoinState(AgentConfig config) {
    hasSeeds =
        !config.get(Setting.START_JOIN).isEmpty() || !config.get(Setting.RETRY_JOIN).isEmpty();
  }

  void onJoined() {
    firstAttemptDone = true;
    joined = true;
  }

  void onJoinFailed() {
    firstAttemptDone = true;
  }

  /** Whether the first join attempt has succeeded or failed. */
  public boolean isFirstAttemptDone() {
    return firstAttemptDone || !hasSeeds;
  }

  /**
   * Whether the agent has found its cluster. Queries the member's event loop until the result is
   * true.
   */
  boolean hasJoined(Serf serf) {
    // A join can succeed while the event loop is queried, so a negative answer is never stored.
    if (!joined && (!hasSeeds && !serf.isRejoining() || hasOtherAliveMembers(serf))) {
      joined = true;
    }
    return joined;
  }

  private static boolean hasOtherAliveMembers(Serf serf) {
    String self = serf.localMember().name();
    return serf.members().stream()
        .anyMatch(member -> member.status() == MemberStatus.ALIVE && !member.name().equals(self));
  }
}
