package io.kserf.operator.cluster.plan;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.AgentCommand;
import io.kserf.operator.agents.KeyringClient;
import io.kserf.operator.cluster.encryption.KeyRotationEvent;
import io.kserf.operator.cluster.encryption.KeyringContent;
import io.kserf.operator.cluster.encryption.KeyringPlan;
import io.kserf.operator.cluster.encryption.KeyringSecret;
import io.kserf.operator.cluster.encryption.KeyringState;
import io.kserf.operator.cluster.encryption.ManagedKeyring;
import io.kserf.operator.cluster.encryption.MigrationPlan;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.kubernetes.EventRecorder;
import io.kserf.operator.kubernetes.OperatorSettings;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Carries out the {@link KeyringPlan}, one step at a time. Each step is written to the Secret
 * before any member gets it.
 */
public final class KeyringPlanExecutor {
  private final EventRecorder events;

  public KeyringPlanExecutor(EventRecorder events) {
    this.events = events;
  }

  /** The plans for the keys. Both are empty if gossip is unencrypted and stays that way. */
  public record Plans(Optional<MigrationPlan> migration, Optional<KeyringPlan> keyring) {
    Optional<KeyRotationEvent> event() {
      return migration.flatMap(MigrationPlan::event).or(() -> keyring.flatMap(KeyringPlan::event));
    }

    Optional<KeyringContent> newContent(KeyringSecret.StoredKeyring stored) {
      return migration
          .flatMap(MigrationPlan::newContent)
          .or(() -> keyring.flatMap(KeyringPlan::newKeyring).map(stored.content()::with));
    }
  }

  public static Plans plans(
      ObservedState observed, MemberList memberList, boolean updating, OperatorSettings settings) {
    var stored = observed.keys().stored();
    var migration =
        stored
            .filter(it -> !it.content().stage().hasReached(observed.keys().goal()))
            .map(it -> migrationSituation(it.content(), observed, memberList, updating, settings))
            .flatMap(MigrationPlan::of);
    var keyring =
        stored
            .filter(secret -> migration.isEmpty())
            .flatMap(KeyringSecret.StoredKeyring::keys)
            .map(managed -> keyringPlan(managed, observed, memberList, settings));
    return new Plans(migration, keyring);
  }

  private static MigrationPlan.Situation migrationSituation(
      KeyringContent content,
      ObservedState observed,
      MemberList memberList,
      boolean updating,
      OperatorSettings settings) {
    var agents = observed.agents().nodes().pods().navigableKeySet();
    return new MigrationPlan.Situation(
        content,
        observed.keys().goal(),
        observed.keys().initialKeys(),
        agents,
        observed.encryptionAcknowledgements().confirmed(),
        observed.encryptionAcknowledgements().refusals(),
        outsiders(memberList, agents),
        updating,
        observed.now(),
        settings.mountDelay());
  }

  /** The commands to send to the agents now. */
  public static List<AgentCommand> commands(ObservedState observed, Plans plans) {
    return plans
        .migration()
        .filter(MigrationPlan::sendToAgents)
        .flatMap(_ -> observed.keys().stored())
        .map(stored -> EncryptionAcknowledgements.commands(stored.content(), observed.pods()))
        .orElse(List.of());
  }

  private static List<String> outsiders(MemberList memberList, Collection<String> agents) {
    return memberList.members().stream()
        .filter(member -> !agents.contains(member.name()))
        .filter(member -> member.status() != ObservedMemberStatus.LEFT)
        .filter(
            it -> it.status() != ObservedMemberStatus.FAILED || Boolean.TRUE.equals(it.external()))
        .map(ObservedMember::name)
        .toList();
  }

  private static KeyringPlan keyringPlan(
      ManagedKeyring managed,
      ObservedState observed,
      MemberList memberList,
      OperatorSettings settings) {
    return KeyringPlan.of(
        new KeyringPlan.Situation(
            managed,
            observed.keyringObservation(),
            memberList.alive(),
            memberList.lastTransition(),
            memberList.failedExternalMembers(),
            observed.now(),
            settings.mountDelay(),
            settings.keyPatience()));
  }

  /** Executes the plans. Blocks only on the API server. */
  public void apply(
      ObservedState observed,
      Plans plans,
      MemberList memberList,
      KeyringClient keyringClient,
      KubernetesClient client) {
    var keys = observed.keys();
    var newContent = keys.desired().or(() -> keys.stored().flatMap(plans::newContent));
    // An operation that was planned for the old Secret must not run after the Secret has changed.
    keyringClient.setNextOperation(
        newContent.isPresent()
            ? Optional.empty()
            : plans.keyring().flatMap(KeyringPlan::operation));
    var version = keys.stored().map(KeyringSecret.StoredKeyring::version).orElse("");
    newContent.ifPresent(
        content -> KeyringSecret.write(observed.cluster(), content, version, client));
    if (event(keys, plans).orElse(null) instanceof KeyRotationEvent event) {
      events.record(observed.cluster(), event.reason(), event.isWarning(), event.text(), client);
    }
    keyringClient.setPollRate(
        pollRate(observed, plans, newContent.isPresent()), memberList.lastJoin());
  }

  private static Optional<KeyRotationEvent> event(KeyringState keys, Plans plans) {
    return keys.desired().isPresent()
        ? keys.stored()
            .flatMap(stored -> keys.desired())
            .flatMap(KeyringContent::keys)
            .filter(next -> !next.isSettled())
            .map(KeyRotationEvent::started)
        : plans.event();
  }

  private static KeyringClient.PollRate pollRate(
      ObservedState observed, Plans plans, boolean written) {
    if (plans.migration().isPresent()) {
      return KeyringClient.PollRate.OFF;
    }
    if (observed.keys().keysLost() || (written && observed.keys().goal() != Step.CLEAR)) {
      return KeyringClient.PollRate.FAST;
    }
    return plans
        .keyring()
        .map(step -> step.isIdle() ? KeyringClient.PollRate.SLOW : KeyringClient.PollRate.FAST)
        .orElse(KeyringClient.PollRate.OFF);
  }
}
