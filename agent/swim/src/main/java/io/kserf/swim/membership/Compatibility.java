package io.kserf.swim.membership;

import io.kserf.swim.SwimException;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.Message;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the members of two clusters use compatible protocol versions. The current version of
 * every member, in any state, must lie in the intersection of the version ranges of all alive
 * members. Otherwise, the states are not merged.
 */
final class Compatibility {
  static final int VERSION_BYTES = 6;

  private static final int SHORTEST_RANGE = 5;

  private Compatibility() {}

  /**
   * @throws SwimException if a member has an incompatible version. The message names that member
   */
  static void verify(List<Message.NodeState> remote, List<Member> local) {
    verify(remote, local, "protocol version", 0);
    verify(remote, local, "delegate protocol version", 3);
  }

  /** Checks one of the two triples {@code min, max, current} in the version bytes. */
  private static void verify(
      List<Message.NodeState> remote, List<Member> local, String what, int offset) {
    var common = new Range(what, offset);
    for (Message.NodeState node : remote) {
      byte[] versions = node.vsn();
      if (node.state() == MemberState.ALIVE.ordinal()
          && versions != null
          && versions.length >= SHORTEST_RANGE) {
        common.narrow(versions);
      }
    }
    for (Member member : local) {
      if (member.state() == MemberState.ALIVE) {
        common.narrow(member.versions());
      }
    }
    remote.forEach(node -> common.check(node.name(), node.vsn()));
    local.forEach(member -> common.check(member.name(), member.versions()));
  }

  /** Pads or truncates the version bytes of a message to six bytes. Missing bytes become 0. */
  static byte[] toSixBytes(byte @Nullable [] versions) {
    return versions == null ? new byte[VERSION_BYTES] : Arrays.copyOf(versions, VERSION_BYTES);
  }

  /** Returns whether a member's own version range is valid. A missing range is accepted. */
  static boolean isPlausible(byte @Nullable [] versions) {
    if (versions == null || versions.length < 3) {
      return true;
    }
    int min = versions[0] & 0xff;
    int max = versions[1] & 0xff;
    return min != 0 && max != 0 && min <= max;
  }

  /** Formats an invalid range as Serf's log does. */
  static String describe(byte @Nullable [] versions) {
    byte[] six = toSixBytes(versions);
    return "%d <= %d <= %d should be >0".formatted(six[0] & 0xff, six[2] & 0xff, six[1] & 0xff);
  }

  /** The versions that all alive members support. */
  private static final class Range {
    private final String what;
    private final int offset;
    private int low;
    private int high = 0xff;

    Range(String what, int offset) {
      this.what = what;
      this.offset = offset;
    }

    void narrow(byte[] versions) {
      low = Math.max(low, versions[offset] & 0xff);
      high = Math.min(high, versions[offset + 1] & 0xff);
    }

    void check(String name, byte @Nullable [] versions) {
      int current =
          versions == null || versions.length <= offset + 2 ? 0 : versions[offset + 2] & 0xff;
      if (current < low || current > high) {
        throw new SwimException(
            "Node '%s' %s (%d) is incompatible: [%d, %d]"
                .formatted(name, what, current, low, high));
      }
    }
  }
}
