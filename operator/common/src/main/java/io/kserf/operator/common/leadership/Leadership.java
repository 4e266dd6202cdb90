package io.kserf.operator.common.leadership;

import java.time.Duration;
import java.util.Optional;

/** The role of this operator among several. Thread-safe; no method blocks. */
public interface Leadership {
  /** The role of an operator that runs without leader election. */
  Leadership SOLE =
      new Leadership() {
        @Override
        public boolean leads() {
          return true;
        }

        @Override
        public boolean isExclusive() {
          return true;
        }

        @Override
        public Optional<String> nodeOfOtherLeader() {
          return Optional.empty();
        }
      };

  /** How often an operator that does not lead checks whether it may reconcile an object. */
  Duration RECHECK_INTERVAL = Duration.ofSeconds(2);

  /** Whether this operator acts. If it does not, it only observes. */
  boolean leads();

  /**
   * Whether this operator leads, and has renewed the Lease so recently that no other can have taken
   * it. Check this right before an action that must not run twice.
   */
  boolean isExclusive();

  /**
   * Reports the resourceVersion of any Lease that this operator has seen. If a later write gets a
   * lower one, etcd was restored, and the operator has to exit.
   */
  default void onLeaseVersion(long version) {}

  /** The node on which this operator runs; empty if that is not known. */
  default Optional<String> node() {
    return Optional.empty();
  }

  /** The node of the operator that holds the Lease; empty if that is this operator, or unknown. */
  Optional<String> nodeOfOtherLeader();
}
