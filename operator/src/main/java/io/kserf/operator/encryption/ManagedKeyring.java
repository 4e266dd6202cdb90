package io.kserf.operator.encryption;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys in the Secret that agents mount, as a value. Each method is one step of a key change,
 * and returns the next content of the Secret.
 *
 * @param keyring the keys for agents that start
 * @param retired keys, base64, that agents may still hold and have to remove
 */
public record ManagedKeyring(
    GossipKeyring keyring, List<String> retired, KeyRotationState rotationState) {
  /** The key of the Secret that holds {@link #retired}. It is not mounted. */
  public static final String RETIRED_FILE = "retired.json";

  public ManagedKeyring {
    retired = List.copyOf(retired);
  }

  /** The first keys of a cluster. They also fulfil an earlier request for a rotation. */
  public static ManagedKeyring first(GossipKeyring keyring, String request, Instant now) {
    return new ManagedKeyring(
        keyring,
        List.of(),
        KeyRotationState.empty().withBegun(now).withRequest(request).withWritten(now));
  }

  /** Whether no change is under way. Members may still have to remove retired keys. */
  public boolean isSettled() {
    return keyring.select(rotationState.target()).isEmpty();
  }

  /** Whether the change that is under way undoes another one. */
  public boolean isRollingBack() {
    return !isSettled() && !rotationState.refused().isEmpty();
  }

  /** What the keyring is to become. */
  public GossipKeyring target() {
    return keyring.select(rotationState.target()).orElse(keyring);
  }

  /**
   * Begins a change, or replaces the one that is under way. Agents that start get the keys of both.
   */
  public ManagedKeyring begin(GossipKeyring target, String request, Instant now) {
    var kept = keyring;
    var stillRetired = new LinkedHashSet<>(retired);
    var previous = isSettled() ? keyring : keyring.select(rotationState.before()).orElse(keyring);
    if (!isSettled() && !rotationState.mixed()) {
      // The keys of the replaced change, which no member uses yet.
      kept = previous;
      stillRetired.addAll(keyring.keysNotIn(previous));
    }
    target.keys().forEach(stillRetired::remove);
    return new ManagedKeyring(
        kept.plus(target.keys()),
        List.copyOf(stillRetired),
        rotationState
            .withTarget(target.fingerprints(), previous.fingerprints(), List.of(), "")
            .withBegun(now)
            .withRequest(request)
            .withSince(now)
            .withWritten(now));
  }

  /** An agent that starts now encrypts with the wanted primary key. */
  public ManagedKeyring withPrimary(Instant now) {
    return new ManagedKeyring(
        keyring.startingWith(target()),
        retired,
        rotationState.withMixed(true).withSince(now).withWritten(now));
  }

  /** All members use the wanted keys: they have to remove the others. */
  public ManagedKeyring finished(Instant now) {
    var target = target();
    var toRemove =
        Stream.concat(retired.stream(), keyring.keysNotIn(target).stream()).distinct().toList();
    var next =
        rotationState
            .withTarget(List.of(), List.of(), rotationState.refused(), rotationState.refusal())
            .withMixed(false)
            .withSince(toRemove.isEmpty() ? null : now)
            .withWritten(keyring.equals(target) ? rotationState.written() : now);
    return new ManagedKeyring(target, toRemove, changesPrimary() ? next.withRotated(now) : next);
  }

  /** Whether the change that is under way replaces the primary key. */
  public boolean changesPrimary() {
    return !rotationState.before().isEmpty()
        && !rotationState.before().getFirst().equals(target().fingerprint());
  }

  /** The change has failed: the previous keys are wanted again. */
  public ManagedKeyring rolledBack(String why, Instant now) {
    return new ManagedKeyring(
        keyring,
        retired,
        rotationState
            .withTarget(rotationState.before(), rotationState.before(), rotationState.target(), why)
            .withSince(now));
  }

  /** The user no longer wants the keys that were refused. */
  public ManagedKeyring withoutRefusal() {
    return new ManagedKeyring(
        keyring, retired, rotationState.withTarget(List.of(), List.of(), List.of(), ""));
  }

  /** The same keys; another request was carried out. */
  public ManagedKeyring withRequest(String request) {
    return new ManagedKeyring(keyring, retired, rotationState.withRequest(request));
  }

  /** No member holds a retired key any more. */
  public ManagedKeyring withoutRetired() {
    return new ManagedKeyring(keyring, List.of(), rotationState.withSince(null));
  }

  @Override
  public String toString() {
    return "ManagedKeyring[%s, %d retired keys hidden, %s]"
        .formatted(keyring, retired.size(), rotationState);
  }
}
