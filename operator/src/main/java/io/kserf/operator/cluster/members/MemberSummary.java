package io.kserf.operator.cluster.members;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Selects the members that a status lists. A small cluster lists all members. A large cluster lists
 * the members that are not alive, are unreachable or are external. If they do not all fit, failed
 * members come first.
 */
public final class MemberSummary {
  /** A status is limited to 64 kB, and the member list gets half of that. */
  private static final int MAX_BYTES = 32 << 10;

  /** Bytes of one member in JSON, without its values. */
  private static final int FRAME_BYTES = 150;

  /** Bytes of one tag in JSON, without its name and value. */
  private static final int TAG_BYTES = 6;

  private MemberSummary() {}

  public static List<ObservedMember> of(MemberList members) {
    boolean isSmall = members.size() <= SerfClusterStatus.MAX_LISTED;
    return asManyAsFit(
        (isSmall ? members.members() : members.noteworthy())
            .stream()
                .sorted(
                    Comparator.comparing(ObservedMember::status)
                        .thenComparing(member -> Boolean.TRUE.equals(member.unreachable()))
                        .reversed()
                        .thenComparing(ObservedMember::name))
                .toList());
  }

  private static List<ObservedMember> asManyAsFit(List<ObservedMember> members) {
    var listed = new ArrayList<ObservedMember>();
    int remaining = MAX_BYTES;
    for (var member : members) {
      remaining -= size(member);
      if (remaining < 0 || listed.size() == SerfClusterStatus.MAX_LISTED) {
        break;
      }
      listed.add(brief(member));
    }
    return List.copyOf(listed);
  }

  /** Removes the zone, which only slices have. */
  private static ObservedMember brief(ObservedMember member) {
    return ObservedMemberBuilder.builder(member).zone(null).build();
  }

  private static int size(ObservedMember member) {
    int tags =
        member.tags().entrySet().stream()
            .mapToInt(tag -> size(tag.getKey()) + size(tag.getValue()) + TAG_BYTES)
            .sum();
    return FRAME_BYTES + size(member.name()) + size(member.address()) + tags;
  }

  private static int size(String text) {
    return JsonStringEncoder.getInstance().quoteAsUTF8(text).length;
  }
}
