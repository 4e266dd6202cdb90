package io.kserf.healing.diagnosis;

import io.kserf.healing.evidence.Timings;
import io.kserf.operator.common.util.Instants;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The recent failures of one machine, each counted once. A failure ends when the node is up. A
 * machine may also answer probes and fall silent again before its member is back, which is a new
 * failure.
 *
 * @param last when the last failure was counted; null if there was none
 * @param isRepeated whether the last failure came within {@link Timings#FLAP_WINDOW} of another
 * @param isOngoing whether the last failure has not ended yet
 * @param hasPortAnswered whether the machine has answered a probe during the last failure
 */
public record Failures(
    @Nullable Instant last, boolean isRepeated, boolean isOngoing, boolean hasPortAnswered) {
  static final Failures NONE = new Failures(null, false, false, false);

  Failures afterRecovery() {
    return new Failures(last, isRepeated, false, hasPortAnswered);
  }

  Failures afterPortAnswer() {
    return new Failures(last, isRepeated, isOngoing, true);
  }

  Failures afterFailure(boolean isPortSilent, Instant now) {
    boolean isNew = !isOngoing || (hasPortAnswered && isPortSilent);
    return isNew
        ? new Failures(now, Instants.isWithin(last, Timings.FLAP_WINDOW, now), true, false)
        : this;
  }

  boolean isFlapping(Instant now) {
    return isRepeated && Instants.isWithin(last, Timings.FLAP_WINDOW, now);
  }
}
