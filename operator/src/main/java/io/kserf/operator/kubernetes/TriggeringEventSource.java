package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import java.util.Set;

/** An event source that triggers reconciliations of objects of kind {@code P} by name. */
public abstract class TriggeringEventSource<R, P extends HasMetadata>
    extends AbstractEventSource<R, P> {
  protected TriggeringEventSource(Class<R> type, String name) {
    super(type, name);
  }

  /** Triggers a reconciliation, unless this event source has stopped. */
  public final void reconcile(ResourceID id) {
    if (isRunning()) {
      getEventHandler().handleEvent(new Event(id));
    }
  }

  @Override
  public Set<R> getSecondaryResources(P primary) {
    return Set.of();
  }
}
