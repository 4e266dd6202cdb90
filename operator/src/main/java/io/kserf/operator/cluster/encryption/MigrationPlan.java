package io.kserf.operator.cluster.encryption;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.operator.common.util.Listing;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The next step to turn encryption of a running cluster on or off. A pure function, like {@link
 * KeyringPlan}.
 *
 * <p>A step is written to the Secret for agents that start, then sent to all running agents. The
 * next step waits until every agent has confirmed this one and every kubelet has the new Secret, so
 * that no agent is more than one step behind. So a migration can turn back at any point, and an
 * agent that cannot follow delays it, but no member is lost.
 *
 * @param newContent what the Secret is to hold
 * @param sendToAgents whether to send the Secret's content to agents now
 */
public record MigrationPlan(
    Optional<KeyringContent> newContent,
    boolean sendToAgents,
    Optional<KeyRotationEvent> event,
    String reason,
    String message) {
  private static final int LISTED_NAMES = 5;

  /**
   * The inputs of the plan.
   *
   * @param goal the step that the agents should reach
   * @param initialKeys the keys to start with, if the Secret holds none
   * @param agents the names of all agents that must apply each step
   * @param confirmed when each agent last confirmed the Secret's content
   * @param refusals the error messages of agents that could not apply the content
   * @param outsiders members that the operator cannot configure, including failed ones that may
   *     return
   * @param updating whether agents are being replaced; a migration starts only afterwards
   */
  public record Situation(
      KeyringContent content,
      Step goal,
      Optional<ManagedKeyring> initialKeys,
      SortedSet<String> agents,
      Map<String, Instant> confirmed,
      List<String> refusals,
      List<String> outsiders,
      boolean updating,
      Instant now,
      Duration mountDelay) {

    private boolean isConfirmed(String agent) {
      return Optional.ofNullable(confirmed.get(agent))
          .filter(at -> !at.isBefore(content.stage().since().plus(mountDelay)))
          .isPresent();
    }

    /** Agents that may not have applied the Secret's content yet. */
    SortedSet<String> behind() {
      var behind = new TreeSet<>(agents);
      behind.removeIf(this::isConfirmed);
      return behind;
    }

    boolean isMounting() {
      return now.isBefore(content.stage().since().plus(mountDelay));
    }
  }

  /** Empty if all agents have reached the goal. */
  public static Optional<MigrationPlan> of(Situation situation) {
    var stage = situation.content().stage();
    return stage.hasReached(situation.goal())
        ? Optional.empty()
        : Optional.of(stage.settled() ? beginning(situation) : underWay(situation));
  }

  private static MigrationPlan beginning(Situation situation) {
    if (situation.updating()) {
      return waiting(false, "Updating", "waiting until all agents run with the latest settings");
    }
    return nextStep(situation, Optional.of(KeyRotationEvent.migrationStarted(situation.goal())));
  }

  private static MigrationPlan underWay(Situation situation) {
    var stage = situation.content().stage();
    var behind = situation.behind();
    if (!behind.isEmpty() || situation.isMounting()) {
      return waiting(
          true,
          situation.refusals().isEmpty() ? "Migrating" : "AgentsCannotFollow",
          progress(situation, behind));
    }
    if (stage.step() != situation.goal()) {
      return nextStep(situation, Optional.empty());
    }
    return new MigrationPlan(
        Optional.of(
            new KeyringContent(stage.completed(situation.now()), situation.content().keys())),
        false,
        Optional.of(KeyRotationEvent.migrated(situation.goal())),
        "Migrating",
        "all agents have completed the last step");
  }

  private static MigrationPlan nextStep(Situation situation, Optional<KeyRotationEvent> event) {
    var stage = situation.content().stage();
    var next = stage.next(situation.goal(), situation.now());
    if (next.sendsClear() != stage.sendsClear() && !situation.outsiders().isEmpty()) {
      return waiting(true, "WaitingForMembers", outsiders(situation, next));
    }
    var keys =
        next.step() == Step.CLEAR ? Optional.<ManagedKeyring>empty() : situation.content().keys();
    if (next.step() != Step.CLEAR && keys.isEmpty()) {
      keys = situation.initialKeys();
    }
    if (next.step() != Step.CLEAR && keys.isEmpty()) {
      return waiting(false, "WaitingForKeys", "no keys are available to start with");
    }
    return new MigrationPlan(
        Optional.of(new KeyringContent(next, keys)),
        false,
        event,
        "Migrating",
        "the next step is being written to the Secret");
  }

  private static MigrationPlan waiting(boolean sendToAgents, String reason, String message) {
    return new MigrationPlan(Optional.empty(), sendToAgents, Optional.empty(), reason, message);
  }

  private static String progress(Situation situation, Collection<String> behind) {
    var counted =
        "%d of %d agents have confirmed that they %s"
            .formatted(
                situation.agents().size() - behind.size(),
                situation.agents().size(),
                text(situation.content().stage()));
    if (!situation.refusals().isEmpty()) {
      return counted
          + ": "
          + Listing.ofFirst(LISTED_NAMES, situation.refusals(), "; ")
          + "; no member is lost in the meantime, and spec.encryption.mode can be reverted";
    }
    if (situation.isMounting()) {
      return "%s; the operator waits %s after the Secret changed, until every kubelet has updated it in the agent pods"
          .formatted(counted, KeyringPlan.format(situation.mountDelay()));
    }
    return behind.isEmpty()
        ? counted
        : counted + "; waiting for " + Listing.ofFirst(LISTED_NAMES, behind, ", ");
  }

  private static String outsiders(Situation situation, EncryptionStage next) {
    return "the operator cannot make %s %s: remove it from the cluster, and restart it %s the key when status.encryption.phase is %s"
        .formatted(
            Listing.ofFirst(LISTED_NAMES, situation.outsiders(), ", "),
            next.sendsClear() ? "send unencrypted gossip" : "encrypt its gossip",
            next.sendsClear() ? "without" : "with",
            next.sendsClear() ? "AcceptsBoth" : "SendsEncrypted");
  }

  private static String text(EncryptionStage stage) {
    return switch (stage.step()) {
      case CLEAR -> "have removed their keys";
      case ACCEPTS_BOTH -> "accept both encrypted and unencrypted gossip, and send it unencrypted";
      case SENDS_ENCRYPTED -> "send encrypted gossip, and accept both";
      case ENCRYPTED -> "accept encrypted gossip only";
    };
  }
}
