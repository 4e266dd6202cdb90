package io.kserf.cli.members;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Shows the members again after each change. Events only trigger an update. The members always come
 * from the full list, which is filtered and also reflects changes whose events were dropped.
 */
final class MemberWatch {
  static final String EVENTS =
      "raw:member-join,member-leave,member-failed,member-update,member-reap"
          + ",member-unreachable,member-reachable";

  /** Further events are dropped until the next update. */
  private static final int MAX_EVENTS = 4096;

  /** Events often arrive in bursts, and a list of thousands must not be requested for each one. */
  private static final Duration BATCH_PERIOD = Duration.ofMillis(100);

  /** No event reports that a member has started to leave, or that the agent hangs. */
  private static final Duration MAX_UPDATE_INTERVAL = Duration.ofSeconds(10);

  record MemberEvent(String event, RpcMember member) {}

  private final BlockingQueue<MemberEvent> events = new LinkedBlockingQueue<>(MAX_EVENTS);
  private final Semaphore wakeUps = new Semaphore(0);
  private final CountDownLatch interrupted = new CountDownLatch(1);

  /**
   * Accepts an event from any thread. Subscribe before {@link #run}, so that no change is missed.
   */
  void onEvent(RpcEvent record) {
    if (record instanceof RpcEvent.Members(String event, List<RpcMember> members)) {
      members.forEach(member -> events.offer(new MemberEvent(event, member)));
      wakeUp();
    }
  }

  /** Triggers an update, which also detects a closed connection. */
  void wakeUp() {
    wakeUps.release();
  }

  /**
   * Runs until the user interrupts it or the output is closed, and returns the exit code.
   *
   * @throws CommandException if the agent closes the connection after the first list
   * @throws RpcException if a request fails in any other way
   */
  int run(Supplier<List<RpcMember>> members, MemberDisplay display, CommandConsole console) {
    console.interrupts().onInterrupt(this::interrupt);
    display.show(takeEvents(), members.get());
    try {
      while (!console.out().checkError()) {
        wakeUps.tryAcquire(MAX_UPDATE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        if (interrupted.await(BATCH_PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
          display.end();
          return 0;
        }
        display.show(takeEvents(), members.get());
      }
    } catch (RpcException e) {
      throw e.connectionClosed() ? CommandException.agentGone() : e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return 1;
  }

  private void interrupt() {
    interrupted.countDown();
    wakeUp();
  }

  private List<MemberEvent> takeEvents() {
    wakeUps.drainPermits();
    if (interrupted.getCount() == 0) {
      wakeUp(); // The interrupt's permit must not be lost.
    }
    List<MemberEvent> taken = new ArrayList<>();
    events.drainTo(taken);
    return taken;
  }
}
