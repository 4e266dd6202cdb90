package io.kserf.operator.healing.fence;

import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import io.javaoperatorsdk.operator.processing.event.source.ResourceAction;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceEvent;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import jakarta.inject.Singleton;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A healing replaces a deleted fence at once, and with the same name. The SDK never reconciles an
 * object that is created while the deletion of its namesake is being reconciled
 * (findings/josdk-recreated-object.sh), so this class raises its event again. Thread-safe.
 */
@Singleton
public final class RecreatedFences {
  private volatile @Nullable Source source;

  /** Returns the callback for the operator's metrics, which is the only one after a deletion. */
  public Metrics callback() {
    return new Metrics() {
      @Override
      public void cleanupDone(ResourceID id, Map<String, Object> metadata) {
        if (SerfFenceReconciler.NAME.equals(metadata.get(Constants.CONTROLLER_NAME))
            && source instanceof Source current) {
          current.triggerIfPresent(id);
        }
      }
    };
  }

  TriggeringEventSource<Void, SerfFence> eventSource(Cache<SerfFence> fences) {
    var created = new Source(fences);
    source = created;
    return created;
  }

  private static final class Source extends TriggeringEventSource<Void, SerfFence> {
    private final Cache<SerfFence> fences;

    Source(Cache<SerfFence> fences) {
      super(Void.class, "recreated");
      this.fences = fences;
    }

    /** The SDK drops a plain event for an object that it has forgotten. */
    void triggerIfPresent(ResourceID id) {
      var fence = fences.get(id);
      if (isRunning() && fence.isPresent()) {
        getEventHandler().handleEvent(new ResourceEvent(ResourceAction.UPDATED, id, fence.get()));
      }
    }
  }
}
