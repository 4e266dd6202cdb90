package io.kserf.operator.healing.policy;

import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.StatusPatcher;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/** Writes the status of each SerfHealingPolicy, from the last pass of the {@link PolicyLoop}. */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, maxInterval = 5_000)
@ControllerConfiguration(
    name = "serfhealingpolicy",
    informer = @Informer(namespaces = Constants.WATCH_ALL_NAMESPACES),
    fieldManager = ResourceNames.MANAGER,
    // A status that another client has overwritten is written again.
    generationAwareEventProcessing = false)
public final class SerfHealingPolicyReconciler implements Reconciler<SerfHealingPolicy> {
  private final PolicyLoop loop;
  private final StatusPatcher<SerfHealingPolicy, SerfHealingPolicyStatus> statusPatcher;

  public SerfHealingPolicyReconciler(PolicyLoop loop) {
    this.loop = loop;
    statusPatcher = new StatusPatcher<>(SerfHealingPolicy::new, loop.clock()).urgent();
  }

  @Override
  public UpdateControl<SerfHealingPolicy> reconcile(
      SerfHealingPolicy policy, Context<SerfHealingPolicy> context) {
    loop.report(policy, status -> statusPatcher.write(policy, status, Duration.ZERO, context));
    return UpdateControl.noUpdate();
  }

  @Override
  public List<EventSource<?, SerfHealingPolicy>> prepareEventSources(
      EventSourceContext<SerfHealingPolicy> context) {
    return loop.eventSources(context);
  }
}
