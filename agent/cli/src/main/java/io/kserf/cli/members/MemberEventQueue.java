package io.kserf.cli.members;

import io.kserf.cli.terminal.Interrupts;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Passes member events from the connection's thread to the command's thread, in batches, until the
 * user interrupts it or the connection is closed.
 */
final class MemberEventQueue {
  /** Further events are dropped: the list of members shows their result. */
  static final int MAX_EVENTS = 4096;

  private static final String EVENTS =
      "raw:member-join,member-leave,member-failed,member-update,member-reap"
          + ",member-unreachable,member-reachable";

  /** One event of one member. */
  record MemberEvent(String event, RpcMember member) {}

  enum State {
    /** More events may come. */
    RUNNING,
    INTERRUPTED,
    CONNECTION_LOST
  }

  private final List<MemberEvent> events = new ArrayList<>(); // guarded by this
  private boolean hasEvents; // guarded by this
  private State state = State.RUNNING; // guarded by this

  MemberEventQueue(Interrupts interrupts) {
    interrupts.onInterrupt(() -> end(State.INTERRUPTED));
  }

  /** Begins the stream. */
  static MemberEventQueue subscribe(RpcClient client, Interrupts interrupts) {
    var queue = new MemberEventQueue(interrupts);
    client.onClosed(() -> queue.end(State.CONNECTION_LOST));
    client.stream(EVENTS, queue::add);
    return queue;
  }

  /**
   * Waits for an event or the end, and a little longer for events that come together.
   *
   * @param batchPeriod how long to wait after the first event
   * @param timeout how long to wait for the first event
   */
  synchronized State await(Duration batchPeriod, Duration timeout) {
    long start = System.nanoTime();
    try {
      waitWhile(() -> !hasEvents, start, timeout);
      if (hasEvents) {
        waitWhile(() -> true, System.nanoTime(), batchPeriod);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return State.INTERRUPTED;
    }
    return state;
  }

  /** Waits for the end, whether events come or not; false if it does not come in time. */
  synchronized boolean endsWithin(Duration limit) {
    try {
      waitWhile(() -> true, System.nanoTime(), limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
    return state != State.RUNNING;
  }

  /** Returns the events since the last call, oldest first. */
  synchronized List<MemberEvent> take() {
    List<MemberEvent> taken = List.copyOf(events);
    events.clear();
    hasEvents = false;
    return taken;
  }

  private interface Condition {
    boolean holds();
  }

  private void waitWhile(Condition condition, long start, Duration timeout)
      throws InterruptedException {
    while (state == State.RUNNING && condition.holds()) {
      long remainingNanos = timeout.toNanos() - (System.nanoTime() - start);
      if (remainingNanos <= 0) {
        return;
      }
      wait(remainingNanos / 1_000_000 + 1);
    }
  }

  synchronized void add(RpcEvent record) {
    if (record instanceof RpcEvent.Members(String event, List<RpcMember> members)) {
      members.stream()
          .limit(MAX_EVENTS - events.size())
          .forEach(member -> events.add(new MemberEvent(event, member)));
      hasEvents = true;
      notifyAll();
    }
  }

  // The connection is also closed after the command has ended for another reason: the first reason
  // counts.
  private synchronized void end(State why) {
    if (state == State.RUNNING) {
      state = why;
      notifyAll();
    }
  }
}
