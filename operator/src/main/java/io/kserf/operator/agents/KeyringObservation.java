package io.kserf.operator.agents;

import java.time.Instant;
import java.util.Optional;

/**
 * The keys that members hold, as the operator last observed them.
 *
 * @param since when the current run of successful polls started
 * @param keyUsage the result of the last poll
 * @param lastFailure the last operation that failed on some member and has not succeeded since
 * @param lastOperation the last operation that was sent to the members, whatever its result
 * @param problem why the keys are currently unknown
 */
public record KeyringObservation(
    Instant since,
    Optional<KeyOperationResult> keyUsage,
    Optional<Outcome> lastFailure,
    Optional<KeyOperation> lastOperation,
    Optional<String> problem) {

  /** An operation and its result. */
  public record Outcome(KeyOperation operation, KeyOperationResult result) {}

  public static KeyringObservation unknown(Instant now, String problem) {
    return new KeyringObservation(
        now, Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(problem));
  }

  public KeyringObservation withKeyUsage(KeyOperationResult newKeyUsage) {
    return new KeyringObservation(
        keyUsage.isPresent() ? since : newKeyUsage.askedAt(),
        Optional.of(newKeyUsage),
        lastFailure,
        lastOperation,
        Optional.empty());
  }

  public KeyringObservation withOutcome(Outcome outcome) {
    return new KeyringObservation(
        since,
        keyUsage,
        outcome.result().isUnanimous()
            ? lastFailure.filter(last -> !last.operation().equals(outcome.operation()))
            : Optional.of(outcome),
        Optional.of(outcome.operation()),
        problem);
  }

  boolean isSameAs(KeyringObservation other) {
    return keyUsage.isPresent() == other.keyUsage.isPresent()
        && keyUsage.flatMap(mine -> other.keyUsage.map(mine::isSameAs)).orElse(true)
        && lastFailure.equals(other.lastFailure)
        && problem.equals(other.problem);
  }
}
