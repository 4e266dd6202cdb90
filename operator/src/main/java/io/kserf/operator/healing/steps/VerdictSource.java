package io.kserf.operator.healing.steps;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.healing.actions.steps.Verdicts;
import java.util.function.Consumer;

/**
 * What the reconcilers of healings and fences get from the policies. Thread-safe; no method blocks.
 */
public interface VerdictSource {
  /** Returns the verdicts of the latest pass. */
  Verdicts verdicts();

  /** Adds a listener for healings whose verdict has changed. It must not block. */
  void onVerdictChange(Consumer<ResourceID> listener);

  /** Whether this operator manages the healings and fences of a SerfCluster. */
  boolean manages(NamespacedClusterRef cluster);

  /** Returns the clock, the permissions and the log that all of healing uses. */
  Environment environment();
}
