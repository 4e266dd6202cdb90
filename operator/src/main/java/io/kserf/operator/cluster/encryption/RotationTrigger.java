package io.kserf.operator.cluster.encryption;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides when a key change starts, and what the new keys are. Pure, except for the supplier of new
 * keys.
 */
public final class RotationTrigger {
  /** The annotation that requests a rotation whenever its value changes. */
  public static final String ROTATE_ANNOTATION = "kserf.io/rotate-keys";

  /** No new key is generated while members still have to remove this many old keys. */
  private static final int MAX_RETIRED = 8;

  private RotationTrigger() {}

  /**
   * Rotates a generated key when it is due or requested.
   *
   * @param interval the rotation interval; empty to rotate only on request
   * @param request the value of the annotation; empty if there is none
   * @param secretCreatedAt when the Secret was created
   * @return the new content of the Secret, if a change starts now
   */
  public static Optional<ManagedKeyring> rotateGenerated(
      ManagedKeyring managed,
      Optional<Duration> interval,
      String request,
      Instant secretCreatedAt,
      Instant now,
      Supplier<GossipKeyring> newKey) {
    if (!managed.isSettled() || managed.retired().size() >= MAX_RETIRED) {
      return Optional.empty();
    }
    boolean isRequested = isNew(managed, request);
    var lastRotation = Objects.requireNonNullElse(managed.rotationState().begun(), secretCreatedAt);
    boolean isDue = interval.filter(period -> !lastRotation.plus(period).isAfter(now)).isPresent();
    return isRequested || isDue
        ? Optional.of(managed.begin(newKey.get(), request, now))
        : Optional.empty();
  }

  /** Starts a change if the user's keys differ from the current keys. */
  public static Optional<ManagedKeyring> followUserKeys(
      ManagedKeyring managed, GossipKeyring userKeyring, String request, Instant now) {
    boolean isTarget = isSame(userKeyring, managed.target());
    boolean wasRefused = userKeyring.fingerprints().equals(managed.rotationState().refused());
    if (isTarget && managed.isSettled() && !managed.rotationState().refused().isEmpty()) {
      return Optional.of(managed.withoutRefusal());
    }
    if (isTarget && managed.isSettled() && isNew(managed, request)) {
      return Optional.of(managed.withRequest(request)); // The keys are as requested.
    }
    boolean isRetryRequested = wasRefused && managed.isSettled() && isNew(managed, request);
    return isRetryRequested || !(isTarget || wasRefused)
        ? Optional.of(managed.begin(userKeyring, request, now))
        : Optional.empty();
  }

  private static boolean isNew(ManagedKeyring managed, String request) {
    return !request.isEmpty() && !request.equals(managed.rotationState().request());
  }

  /** The order of keys that only decrypt does not matter. */
  private static boolean isSame(GossipKeyring one, GossipKeyring other) {
    return one.primary().equals(other.primary())
        && one.keysNotIn(other).isEmpty()
        && other.keysNotIn(one).isEmpty();
  }
}
