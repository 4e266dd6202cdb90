package io.kserf.operator.cluster.members;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.operator.cluster.members.MemberList.MembershipChange;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.SlicePartitioner;
import io.kserf.operator.kubernetes.watches.OwnedObjectWatches;
import io.kserf.operator.kubernetes.watches.TrimmedItemStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Stores the full list of one cluster's members in SerfMemberSlices, so that it survives a restart.
 * Not thread-safe.
 */
public final class MemberSliceStore {
  private static final Pattern INDEX = Pattern.compile("[0-9]{1,6}");

  private MemberList stored = MemberList.of(List.of());

  /** The resource versions of the slices that hold {@link #stored}, by index. */
  private Map<Integer, String> versions = Map.of();

  /** False while slices that this operator has not written may list a member twice, or none. */
  private boolean isTidy;

  public static List<InformerEventSource<SerfMemberSlice, SerfCluster>> sources(
      EventSourceContext<SerfCluster> context) {
    return OwnedObjectWatches.sources(
        SerfMemberSlice.class,
        TrimmedItemStore::withoutManagedFields,
        Mappers.fromOwnerReferences(SerfCluster.class, false),
        context);
  }

  /** The members as they were last written. */
  public MemberList read(Context<SerfCluster> context) {
    var slices = slices(context);
    var current = new HashMap<Integer, String>();
    slices.forEach((index, slice) -> current.put(index, slice.getMetadata().getResourceVersion()));
    if (!current.equals(versions)) {
      versions = current;
      stored =
          MemberList.of(slices.values().stream().flatMap(it -> it.getMembers().stream()).toList());
      isTidy = false;
    }
    return stored;
  }

  /**
   * The slices to write for members that were merged into the last {@link #read}. An empty slice is
   * deleted.
   */
  public List<SerfMemberSlice> changes(
      SerfCluster cluster, MemberList members, Context<SerfCluster> context) {
    var names = members.differingMembers(stored);
    if (isTidy && names.isEmpty()) {
      return List.of();
    }
    var current = new TreeMap<Integer, List<ObservedMember>>();
    slices(context).forEach((index, slice) -> current.put(index, slice.getMembers()));
    // A member stays in its slice, so only a new member can concern other slices.
    boolean concernsAll = !isTidy || names.stream().anyMatch(name -> stored.get(name).isEmpty());
    current
        .values()
        .removeIf(
            slice -> !concernsAll && slice.stream().noneMatch(it -> names.contains(it.name())));
    var concerned =
        concernsAll
            ? members.members()
            : current.values().stream()
                .flatMap(List::stream)
                .flatMap(member -> members.get(member.name()).stream())
                .toList();
    var changes = new ArrayList<SerfMemberSlice>();
    SlicePartitioner.distribute(current, concerned)
        .forEach(
            (index, slice) -> {
              if (slice.isEmpty() || !slice.equals(current.get(index))) {
                changes.add(of(cluster, index, slice));
              }
            });
    return changes;
  }

  /** Writes the {@link #changes} for these members, and returns the changes that get an Event. */
  public List<MembershipChange> write(
      MemberList members, List<SerfMemberSlice> changes, Context<SerfCluster> context) {
    var written = new HashMap<>(versions);
    for (var slice : changes) {
      int index = index(slice).orElseThrow();
      if (slice.getMembers().isEmpty()) {
        context.getClient().resource(slice).delete();
        written.remove(index);
      } else {
        var result = OwnedObjectWatches.apply(SerfMemberSlice.class, slice, context);
        written.put(index, result.getMetadata().getResourceVersion());
      }
    }
    var events = members.changesSince(stored);
    stored = members;
    versions = written;
    isTidy = true;
    return events;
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
    return INDEX.matcher(digits).matches()
        ? Optional.of(Integer.valueOf(digits))
        : Optional.empty();
  }

  private static SerfMemberSlice of(SerfCluster cluster, int index, List<ObservedMember> members) {
    var slice = new SerfMemberSlice();
    slice.setMetadata(ResourceNames.ownedMeta(cluster, ResourceNames.slice(cluster, index)));

    slice.setMembers(members);
    return slice;
  }
}
