package io.kserf.operator.cluster.encryption;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys in the Secret that agents mount. Immutable: each method is one step of a key change, and
 * returns the next content of the Secret.
 *
 * @param keyring the keys for starting agents
 * @param retired base64 keys that agents may still hold and must remove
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

  /** Whether no change is in progress. Members may still have to remove retired keys. */
  public boolean isSettled() {
    return keyring.select(rotationState.target()).isEmpty();
  }

  /** Whether the change in progress undoes another change. */
  public boolean isRollingBack() {
    return !isSettled() && !rotationState.refused().isEmpty();
  }

  /** The keyring that the current change leads to. */
  public GossipKeyring target() {
    return keyring.select(rotationState.target()).orElse(keyring);
  }

  /**
   * Starts a change, or replaces the change in progress. Starting agents get both the old and the
   * new keys.
   */
  public ManagedKeyring begin(GossipKeyring target, String request, Instant now) {
    var kept = keyring;
    var stillRetired = new LinkedHashSet<>(retired);
    var previous = isSettled() ? keyring : keyring.select(rotationState.before()).orElse(keyring);
    if (!isSettled() && !rotationState.mixed()) {
      // No member uses the keys of the replaced change yet, so they are retired.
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

  /** Makes starting agents encrypt with the new primary key. */
  public ManagedKeyring withPrimary(Instant now) {
    return new ManagedKeyring(
        keyring.startingWith(target()),
        retired,
        rotationState.withMixed(true).withSince(now).withWritten(now));
  }

  /** Completes the change once all members use the new keys, and retires the old keys. */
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

  /** Whether the change in progress replaces the primary key. */
  public boolean changesPrimary() {
    return !rotationState.before().isEmpty()
        && !rotationState.before().getFirst().equals(target().fingerprint());
  }

  /** Abandons the change, and makes the previous keys the target again. */
  public ManagedKeyring rolledBack(String why, Instant now) {
    return new ManagedKeyring(
        keyring,
        retired,
        rotationState
            .withTarget(rotationState.before(), rotationState.before(), rotationState.target(), why)
            .withSince(now));
  }

  /** Forgets the abandoned keys, which the user no longer requests. */
  public ManagedKeyring withoutRefusal() {
    return new ManagedKeyring(
        keyring, retired, rotationState.withTarget(List.of(), List.of(), List.of(), ""));
  }

  /** Marks a request as carried out without changing the keys. */
  public ManagedKeyring withRequest(String request) {
    return new ManagedKeyring(keyring, retired, rotationState.withRequest(request));
  }

  /** Forgets the retired keys once no member holds them. */
  public ManagedKeyring withoutRetired() {
    return new ManagedKeyring(keyring, List.of(), rotationState.withSince(null));
  }

  @Override
  public String toString() {
    return "ManagedKeyring[%s, %d retired keys hidden, %s]"
        .formatted(keyring, retired.size(), rotationState);
  }
}
