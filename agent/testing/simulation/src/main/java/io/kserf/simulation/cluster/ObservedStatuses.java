package io.kserf.simulation.cluster;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfMember;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The status of each member as each other member's subscribers see it, in one byte per pair.
 * Members are identified by their number in the cluster.
 */
public final class ObservedStatuses {
  /** The status of a member for an observer. */
  public enum Status {
    /** Never seen, or reaped. */
    UNKNOWN,
    ALIVE,
    FAILED,
    LEFT
  }

  private static final Status[] STATUSES = Status.values();

  private final Map<String, Integer> numbers = new HashMap<>();
  private byte[][] rows = new byte[16][];
  private int[][] counts = new int[16][];

  void add(String name) {
    int number = numbers.size();
    numbers.put(name, number);
    if (number == rows.length) {
      rows = Arrays.copyOf(rows, 2 * number);
      counts = Arrays.copyOf(counts, 2 * number);
    }
    rows[number] = new byte[0];
    counts[number] = new int[STATUSES.length];
  }

  /** Resets the view of a member whose process was started again. */
  void forget(int observer) {
    rows[observer] = new byte[numbers.size()];
    Arrays.fill(counts[observer], 0);
  }

  /** Whether the cluster has a host with this name. */
  public boolean contains(String name) {
    return numbers.containsKey(name);
  }

  /** The index of the member's host in the cluster. */
  public int numberOf(String name) {
    Integer number = numbers.get(name);
    if (number == null) {
      throw new IllegalArgumentException("there is no " + name);
    }
    return number;
  }

  public Status of(int observer, int subject) {
    byte[] row = rows[observer];
    return subject < row.length ? STATUSES[row[subject]] : Status.UNKNOWN;
  }

  /** The number of alive members for this observer, itself included. */
  public int aliveFor(int observer) {
    return counts[observer][Status.ALIVE.ordinal()];
  }

  /** The number of failed members for this observer. */
  public int failedFor(int observer) {
    return counts[observer][Status.FAILED.ordinal()];
  }

  void onEvent(int observer, ClusterEvent.Members event) {
    for (SerfMember member : event.members()) {
      set(observer, numberOf(member.name()), statusAfter(event.kind()));
    }
  }

  private void set(int observer, int subject, Status status) {
    byte[] row = rows[observer];
    if (subject >= row.length) {
      row = Arrays.copyOf(row, numbers.size());
      rows[observer] = row;
    }
    counts[observer][row[subject]]--;
    counts[observer][status.ordinal()]++;
    row[subject] = (byte) status.ordinal();
  }

  /** The status that follows an event of this kind. Only alive members cause an {@code UPDATE}. */
  static Status statusAfter(ClusterEvent.Members.Kind kind) {
    return switch (kind) {
      case JOIN, UPDATE, UNREACHABLE, REACHABLE -> Status.ALIVE;
      case FAILED -> Status.FAILED;
      case LEAVE -> Status.LEFT;
      case REAP -> Status.UNKNOWN;
    };
  }
}
