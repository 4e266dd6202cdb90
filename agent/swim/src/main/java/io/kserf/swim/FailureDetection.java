package io.kserf.swim;

import java.time.Duration;

/**
 * Selects between Serf's failure detection and Kserf's extended failure detection. Both use Serf's
 * messages, so one cluster can mix them.
 *
 * <p>Extended failure detection adds these rules:
 *
 * <ul>
 *   <li>Each member probes a few neighbours in every probe interval, and late answers still count.
 *   <li>A member that receives no answers announces that it is alive before anyone suspects it.
 *   <li>The state of a suspect's port shortens or extends the suspicion timeout.
 *   <li>Suspicions are sent directly to the suspect, and refutations directly to members that
 *       missed them.
 *   <li>A member that is declared dead without a prior suspicion gets a chance to refute.
 *   <li>A leave that is learned from a push/pull is sent to the member, which may have restarted.
 *   <li>Address conflicts are resolved by a probe.
 *   <li>Nacks are sent early enough to arrive before the requester's probe ends.
 * </ul>
 *
 * @param isExtended whether the rules above apply
 * @param failureTimeout how long a member must be silent before it fails, unless its port is
 *     closed. Applies only to extended failure detection
 */
public record FailureDetection(boolean isExtended, Duration failureTimeout) {}
