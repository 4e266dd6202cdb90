package io.kserf.operator.leadership;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;

/** A reconciler that postpones its work while this operator is not the leader. */
public abstract class LeaderOnlyReconciler<P extends HasMetadata> implements Reconciler<P> {
  private final Leadership leadership;

  protected LeaderOnlyReconciler(Leadership leadership) {
    this.leadership = leadership;
  }

  @Override
  public final UpdateControl<P> reconcile(P object, Context<P> context) {
    return leadership.leads() ? reconcileAsLeader(object, context) : Leadership.postponed();
  }

  protected abstract UpdateControl<P> reconcileAsLeader(P object, Context<P> context);
}
