package io.kserf.cli.members;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Shows the members again after each change. Events only trigger the update. The members come from
 * the agent's list, which is filtered, and also shows changes whose events were dropped.
 */
final class MemberWatch {
  /**
   * Events of several members often come together, and a list of thousands must not be requested
   * for each of them.
   */
  private static final Duration BATCH_PERIOD = Duration.ofMillis(100);

  /** No event reports that a member has begun to leave, or that an agent hangs. */
  private static final Duration MAX_UPDATE_INTERVAL = Duration.ofSeconds(10);

  /** How long the notice that the connection is closed may take on a busy host. */
  private static final Duration CLOSE_NOTICE_TIMEOUT = Duration.ofSeconds(5);

  private final MemberEventQueue queue;
  private final Supplier<List<RpcMember>> listMembers;
  private final MemberDisplay view;
  private final CommandConsole console;

  /**
   * @param queue has begun already, so that no change falls between the first list and it
   * @param listMembers requests the list from the agent
   */
  MemberWatch(
      MemberEventQueue queue,
      Supplier<List<RpcMember>> listMembers,
      MemberDisplay view,
      CommandConsole console) {
    this.queue = queue;
    this.listMembers = listMembers;
    this.view = view;
    this.console = console;
  }

  /**
   * Blocks until the interrupt, or until the output is not read any more.
   *
   * @throws CommandException if the agent closes the connection
   * @throws RpcException if the agent refuses a request
   */
  int run() {
    view.show(queue.take(), listMembers.get());
    while (!console.out().checkError()) {
      switch (queue.await(BATCH_PERIOD, MAX_UPDATE_INTERVAL)) {
        case RUNNING -> update();
        case INTERRUPTED -> {
          view.end();
          return 0;
        }
        case CONNECTION_LOST -> throw CommandException.agentGone();
      }
    }
    return 1;
  }

  private void update() {
    List<MemberEventQueue.MemberEvent> events = queue.take();
    List<RpcMember> members;
    try {
      members = listMembers.get();
    } catch (RpcException e) {
      // A call fails shortly before the queue is notified that the connection is closed.
      if (e.refused() || !queue.endsWithin(CLOSE_NOTICE_TIMEOUT)) {
        throw e;
      }
      return;
    }
    view.show(events, members);
  }
}
