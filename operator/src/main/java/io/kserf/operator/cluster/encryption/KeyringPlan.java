package io.kserf.operator.cluster.encryption;

import io.kserf.api.v1alpha1.cluster.KeyRotation.Phase;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.operator.agents.KeyOperation;
import io.kserf.operator.agents.KeyOperation.Type;
import io.kserf.operator.agents.KeyOperationResult;
import io.kserf.operator.agents.KeyringObservation;
import io.kserf.operator.agents.NoReachableAgentException;
import io.kserf.operator.common.util.Listing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The next step of a key rotation, and how it is reported. It is a pure function of the Secret and
 * the members' responses, so that an operator can continue after a restart.
 *
 * <p>Agents get their keys from the Secret when they start, and by RPC while they run. No member
 * may encrypt with a key that another member lacks. So a new key is first written to the Secret,
 * then installed on all members, and then used. The old key is removed only when all members use
 * the new one. A kubelet updates a mounted Secret with a delay, so each step waits until no agent
 * can start with the old content.
 *
 * @param newKeyring the new content of the Secret; if it is present, there is no operation
 * @param operation the operation to send to the members
 * @param synced the status of the KeyringSynced condition
 * @param message the message for the status, which names keys only by their fingerprints
 */
public record KeyringPlan(
    Optional<ManagedKeyring> newKeyring,
    Optional<KeyOperation> operation,
    Optional<KeyRotationEvent> event,
    Phase phase,
    Condition.Status synced,
    String reason,
    String message) {
  /**
   * The inputs of the plan.
   *
   * @param alive the number of alive members
   * @param lastMemberChange when the status of a member last changed
   * @param failedExternalMembers failed members that will return with their old keys, because they
   *     do not mount the Secret
   * @param mountDelay the time after which every starting agent sees the current Secret
   * @param stepTimeout how long a step may make no progress before it is abandoned
   */
  public record Situation(
      ManagedKeyring managed,
      KeyringObservation observation,
      int alive,
      Instant lastMemberChange,
      List<String> failedExternalMembers,
      Instant now,
      Duration mountDelay,
      Duration stepTimeout) {

    /** The keys that members hold, if all current members were queried. */
    Optional<KeyOperationResult> currentKeyUsage() {
      return observation.keyUsage().filter(this::isCurrent);
    }

    private boolean isCurrent(KeyOperationResult reply) {
      return reply.nodes() >= alive && reply.askedAt().isAfter(lastMemberChange);
    }

    boolean allHold(String key) {
      return currentKeyUsage().filter(reply -> reply.allHold(key)).isPresent();
    }

    Optional<String> missingKey(GossipKeyring keyring) {
      return keyring.keys().stream().filter(key -> !allHold(key)).findFirst();
    }

    boolean allUse(String key) {
      return currentKeyUsage().filter(reply -> reply.allUse(key)).isPresent();
    }

    /** Whether an observation at that time is still valid for agents that have started since. */
    boolean isAfterMount(Instant then) {
      return !then.isBefore(managed.rotationState().writtenAt().plus(mountDelay));
    }

    /** Whether members were asked for this operation, and have made no progress for too long. */
    boolean isStuck(KeyOperation operation) {
      var since = managed.rotationState().sinceOr(now);
      var from = since.isAfter(observation.since()) ? since : observation.since();
      return !managed.isRollingBack()
          && observation.lastOperation().filter(operation::equals).isPresent()
          && !from.plus(stepTimeout).isAfter(now);
    }
  }

  /** The next step in this situation. */
  public static KeyringPlan of(Situation situation) {
    if (situation.observation().keyUsage().isEmpty()) {
      return nothingToDo(
          phaseOf(situation, storedPhase(situation.managed())),
          Condition.Status.UNKNOWN,
          NoReachableAgentException.REASON,
          "no agent reports which keys members hold: "
              + situation.observation().problem().orElse("the agents have not been polled yet"));
    }
    return situation.managed().isSettled() ? settled(situation) : changing(situation);
  }

  /** Whether no key change is in progress. */
  public boolean isIdle() {
    return phase == Phase.IDLE;
  }

  private static KeyringPlan changing(Situation situation) {
    var managed = situation.managed();
    var target = managed.target();
    var missingKey = situation.missingKey(target);
    if (missingKey.isPresent()) {
      return repeatOrRollBack(
          situation, Phase.INSTALLING, new KeyOperation(Type.INSTALL, missingKey.get()));
    }
    var keyUsage = situation.currentKeyUsage().orElseThrow();
    boolean isTargetPrimaryWritten = managed.keyring().primary().equals(target.primary());
    if (isTargetPrimaryWritten && !situation.allUse(target.primary())) {
      return repeatOrRollBack(situation, Phase.USING, new KeyOperation(Type.USE, target.primary()));
    }
    var phase = isTargetPrimaryWritten ? Phase.USING : Phase.INSTALLING;
    if (!situation.isAfterMount(keyUsage.askedAt())) {
      return waiting(
          situation,
          phase,
          "Mounting",
          "waiting %s after the Secret changed, until every kubelet has updated it in the agent pods"
              .formatted(format(situation.mountDelay())));
    }
    if (!situation.failedExternalMembers().isEmpty()) {
      return waiting(
          situation,
          phase,
          "WaitingForMembers",
          "%s failed and could not rejoin after a key change: restart it, or remove it from the cluster"
              .formatted(Listing.ofFirst(5, situation.failedExternalMembers(), ", ")));
    }
    if (!isTargetPrimaryWritten) {
      return writing(situation, managed.withPrimary(situation.now()), Optional.empty());
    }
    var next = managed.finished(situation.now());
    return writing(
        situation,
        next,
        managed.isRollingBack() ? Optional.empty() : Optional.of(KeyRotationEvent.finished(next)));
  }

  /** Repeats an operation until all members have applied it, or rolls back if it is stuck. */
  private static KeyringPlan repeatOrRollBack(
      Situation situation, Phase phase, KeyOperation operation) {
    if (situation.isStuck(operation)) {
      var next = situation.managed().rolledBack(progress(situation, operation), situation.now());
      return writing(situation, next, Optional.of(KeyRotationEvent.rolledBack(next)));
    }
    return rotating(situation, phase, operation);
  }

  /**
   * A membership change alone does not cause keys to be sent, because most members get them from
   * the Secret. The members are polled again soon afterwards, which shows whether any lacks a key.
   */
  private static KeyringPlan settled(Situation situation) {
    var managed = situation.managed();
    var keyring = managed.keyring();
    var phase = storedPhase(managed);
    var keyUsage = situation.observation().keyUsage().orElseThrow();
    var missingKey = keyring.keys().stream().filter(keyUsage::someLack).findFirst();
    if (missingKey.isPresent()) {
      var operation = new KeyOperation(Type.INSTALL, missingKey.get());
      return withOperation(
          situation, phase, "MembersLackKeys", progress(situation, operation), operation);
    }
    var use = new KeyOperation(Type.USE, keyring.primary());
    if (keyUsage.someDoNotUse(keyring.primary())) {
      return withOperation(situation, phase, "NotConfirmed", progress(situation, use), use);
    }
    if (!keyUsage.isUnanimous()) {
      return waiting(situation, phase, "NotConfirmed", progress(situation, use));
    }
    if (managed.retired().isEmpty()) {
      return idle(managed, keyUsage);
    }
    if (!situation.isCurrent(keyUsage)) {
      return waiting(
          situation,
          Phase.REMOVING,
          "Removing",
          "the members have changed and are being polled again");
    }
    var retiredKey =
        managed.retired().stream().filter(key -> keyUsage.holders(key) > 0).findFirst();
    if (retiredKey.isPresent()) {
      return rotating(situation, Phase.REMOVING, new KeyOperation(Type.REMOVE, retiredKey.get()));
    }
    if (!situation.failedExternalMembers().isEmpty()) {
      return waiting(
          situation,
          Phase.REMOVING,
          "WaitingForMembers",
          "%s failed and may come back with the old key"
              .formatted(Listing.ofFirst(5, situation.failedExternalMembers(), ", ")));
    }
    return situation.isAfterMount(keyUsage.askedAt())
        ? writing(situation, managed.withoutRetired(), Optional.empty())
        : waiting(
            situation,
            Phase.REMOVING,
            "Removing",
            "no member holds the old key, but an agent that starts now may still get it");
  }

  private static KeyringPlan idle(ManagedKeyring managed, KeyOperationResult keyUsage) {
    var unknownKeys =
        keyUsage.keys().stream()
            .filter(key -> !managed.keyring().keys().contains(key))
            .map(GossipKeyring::fingerprint)
            .toList();
    var allEncrypt =
        "all %d members encrypt with %s"
            .formatted(keyUsage.nodes(), managed.keyring().fingerprint());
    if (!managed.rotationState().refusal().isEmpty()) {
      return nothingToDo(
          Phase.IDLE,
          Condition.Status.FALSE,
          "RolledBack",
          managed.rotationState().refusal() + "; " + allEncrypt);
    }
    if (unknownKeys.isEmpty()) {
      return nothingToDo(Phase.IDLE, Condition.Status.TRUE, "Synced", allEncrypt);
    }
    var others =
        "; some also hold keys that the operator does not manage: "
            + String.join(", ", unknownKeys);
    return nothingToDo(Phase.IDLE, Condition.Status.TRUE, "UnknownKeys", allEncrypt + others);
  }

  private static KeyringPlan rotating(Situation situation, Phase phase, KeyOperation operation) {
    return withOperation(situation, phase, "Rotating", progress(situation, operation), operation);
  }

  private static KeyringPlan withOperation(
      Situation situation, Phase phase, String reason, String message, KeyOperation operation) {
    return new KeyringPlan(
        Optional.empty(),
        Optional.of(operation),
        Optional.empty(),
        phaseOf(situation, phase),
        Condition.Status.FALSE,
        reason,
        message);
  }

  private static KeyringPlan writing(
      Situation situation, ManagedKeyring next, Optional<KeyRotationEvent> event) {
    boolean idle = next.isSettled() && next.retired().isEmpty();
    return new KeyringPlan(
        Optional.of(next),
        Optional.empty(),
        event,
        idle ? Phase.IDLE : phaseOf(situation, Phase.USING),
        Condition.Status.FALSE,
        "Rotating",
        "the next step is being written to the Secret");
  }

  private static KeyringPlan waiting(
      Situation situation, Phase phase, String reason, String message) {
    return nothingToDo(phaseOf(situation, phase), Condition.Status.FALSE, reason, message);
  }

  /** The phase as far as the Secret alone shows it. */
  private static Phase storedPhase(ManagedKeyring managed) {
    if (managed.isSettled()) {
      return managed.retired().isEmpty() ? Phase.IDLE : Phase.REMOVING;
    }
    boolean isPrimaryWritten = managed.keyring().primary().equals(managed.target().primary());
    return managed.changesPrimary() && isPrimaryWritten ? Phase.USING : Phase.INSTALLING;
  }

  private static KeyringPlan nothingToDo(
      Phase phase, Condition.Status synced, String reason, String message) {
    return new KeyringPlan(
        Optional.empty(), Optional.empty(), Optional.empty(), phase, synced, reason, message);
  }

  private static Phase phaseOf(Situation situation, Phase phase) {
    return situation.managed().isRollingBack() ? Phase.ROLLING_BACK : phase;
  }

  private static String progress(Situation situation, KeyOperation operation) {
    var usage = situation.observation().keyUsage().orElseThrow();
    int members = Math.max(usage.nodes(), situation.alive());
    var key = operation.key();
    var counted =
        switch (operation.type()) {
          case INSTALL -> "%d of %d members hold key ".formatted(usage.holders(key), members);
          case USE -> "%d of %d members use key ".formatted(usage.users(key), members);
          case REMOVE -> "%d members still hold the old key ".formatted(usage.holders(key));
        };
    // The errors are those of this operation if it has failed, otherwise those of the last poll.
    var result =
        situation
            .observation()
            .lastFailure()
            .filter(last -> last.operation().equals(operation))
            .map(KeyringObservation.Outcome::result)
            .orElse(usage);
    return counted
        + GossipKeyring.fingerprint(key)
        + (result.isUnanimous() ? "" : ": " + result.errorSummary());
  }

  static String format(Duration duration) {
    return duration.toString().substring(2).toLowerCase(Locale.ROOT);
  }
}
