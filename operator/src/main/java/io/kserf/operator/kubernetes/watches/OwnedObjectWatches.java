package io.kserf.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.SecondaryToPrimaryMapper;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Watches the objects of one type that have the operator's label, and stores them trimmed. Tenants
 * must not be able to create objects of the type.
 *
 * <p>An operator that watches several namespaces has one event source for each. A single source
 * would share its store among the informers of all namespaces, and each informer would delete the
 * objects of the others (findings/josdk-shared-item-store.sh).
 */
public final class OwnedObjectWatches {
  private OwnedObjectWatches() {}

  /** The event sources for the namespaces that the reconciler watches. */
  public static <R extends HasMetadata, P extends HasMetadata>
      List<InformerEventSource<R, P>> sources(
          Class<R> type,
          Supplier<TrimmedItemStore<R>> stores,
          SecondaryToPrimaryMapper<R> primaries,
          EventSourceContext<P> context) {
    var namespaces = context.getControllerConfiguration().getEffectiveNamespaces();
    return namespaces.stream()
        .map(
            namespace ->
                InformerEventSourceConfiguration.from(type, context.getPrimaryResourceClass())
                    .withName(name(type, namespace))
                    .withNamespaces(Set.of(namespace))
                    .withLabelSelector(ResourceNames.OWNED_SELECTOR)
                    .withSecondaryToPrimaryMapper(primaries)
                    .withItemStore(stores.get())
                    .withInformerListLimit(EventSources.PAGE_SIZE)
                    .build())
        .map(configuration -> new InformerEventSource<>(configuration, context))
        .toList();
  }

  /**
   * Writes an object by server-side apply. The cache has the result immediately, and the write
   * triggers no reconciliation.
   */
  public static <R extends HasMetadata, P extends HasMetadata> R apply(
      Class<R> type, R object, Context<P> context) {
    var source = sourceOf(type, object.getMetadata().getNamespace(), context).orElseThrow();
    return context.resourceOperations().serverSideApply(object, source);
  }

  private static <R extends HasMetadata, P extends HasMetadata>
      Optional<InformerEventSource<R, P>> sourceOf(
          Class<R> type, String namespace, Context<P> context) {
    var names = List.of(name(type, namespace), name(type, Constants.WATCH_ALL_NAMESPACES));
    return context.eventSourceRetriever().getEventSourcesFor(type).stream()
        .filter(source -> names.contains(source.name()))
        .map(source -> (InformerEventSource<R, P>) source)
        .findFirst();
  }

  /** The name that the readiness probe shows if the watch fails. */
  private static String name(Class<?> type, String namespace) {
    var plural = HasMetadata.getPlural(type);
    return namespace.equals(Constants.WATCH_ALL_NAMESPACES) ? plural : plural + "." + namespace;
  }
}
