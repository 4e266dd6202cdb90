package io.kserf.operator.cluster.members;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.SlicePartitioner;
import io.kserf.operator.watches.OwnedObjectWatches;
import io.kserf.operator.watches.TrimmedItemStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Stores the full list of members in SerfMemberSlices, so that it survives a restart. */
public final class MemberSliceStore {
  private MemberSliceStore() {}

  public static List<InformerEventSource<SerfMemberSlice, SerfCluster>> sources(
      EventSourceContext<SerfCluster> context) {
    return OwnedObjectWatches.sources(
        SerfMemberSlice.class,
        TrimmedItemStore::withoutManagedFields,
        Mappers.fromOwnerReferences(SerfCluster.class, false),
        context);
  }

  /** The members as they were last written. */
  public static List<ObservedMember> read(Context<SerfCluster> context) {
    return slices(context).values().stream().flatMap(slice -> slice.getMembers().stream()).toList();
  }

  /** The slices to write for these members. An empty slice is deleted. */
  public static List<SerfMemberSlice> changes(
      SerfCluster cluster, Collection<ObservedMember> members, Context<SerfCluster> context) {
    var currentSlices = slices(context);
    var currentMembers = new TreeMap<Integer, List<ObservedMember>>();
    currentSlices.forEach((index, slice) -> currentMembers.put(index, slice.getMembers()));
    var changes = new ArrayList<SerfMemberSlice>();
    SlicePartitioner.distribute(currentMembers, members)
        .forEach(
            (index, slice) -> {
              if (!slice.equals(currentMembers.getOrDefault(index, List.of()))
                  || slice.isEmpty() && currentSlices.containsKey(index)) {
                changes.add(of(cluster, index, slice));
              }
            });
    return changes;
  }

  /** Writes {@link #changes}. */
  public static void write(List<SerfMemberSlice> changes, Context<SerfCluster> context) {
    for (var slice : changes) {
      if (slice.getMembers().isEmpty()) {
        context.getClient().resource(slice).delete();
      } else {
        OwnedObjectWatches.apply(SerfMemberSlice.class, slice, context);
      }
    }
  }

  private static Map<Integer, SerfMemberSlice> slices(Context<SerfCluster> context) {
    var slices = new TreeMap<Integer, SerfMemberSlice>();
    context
        .getSecondaryResourcesAsStream(SerfMemberSlice.class)
        .forEach(slice -> index(slice).ifPresent(index -> slices.put(index, slice)));
    return slices;
  }

  private static Optional<Integer> index(SerfMemberSlice slice) {
    var name = slice.getMetadata().getName();
    var digits = name.substring(name.lastIndexOf('-') + 1);
    return digits.matches("[0-9]{1,6}") ? Optional.of(Integer.valueOf(digits)) : Optional.empty();
  }

  private static SerfMemberSlice of(SerfCluster cluster, int index, List<ObservedMember> members) {
    var slice = new SerfMemberSlice();
    slice.setMetadata(ResourceNames.ownedMeta(cluster, ResourceNames.slice(cluster, index)));

    slice.setMembers(members);
    return slice;
  }
}
