package io.kserf.connections;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcReconnector;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.swim.Address;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * Follows the members that the local agent reports. While the agent does not answer, there are no
 * members, so nothing is reset. Thread-safe.
 */
final class AgentMembers implements RpcReconnector.Listener {
  private static final String EVENTS =
      "raw:member-join,member-leave,member-failed,member-reap,member-unreachable,member-reachable";

  /** Limits how often the list is read during a burst of events. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

  private final String self;
  private final ResetController controller;

  /**
   * @param self the name of the local member
   */
  AgentMembers(String self, ResetController controller) {
    this.self = self;
    this.controller = controller;
  }

  @Override
  public void connected(RpcClient client) {
    var changes = new Semaphore(1);
    client.stream(EVENTS, _ -> changes.release());
    client.onClosed(_ -> changes.release());
    Thread.startVirtualThread(() -> follow(client, changes));
  }

  private void follow(RpcClient client, Semaphore changes) {
    try (client) {
      while (true) {
        changes.acquire();
        changes.drainPermits();
        controller.setMembers(others(client.members()));
        Thread.sleep(MIN_INTERVAL);
      }
    } catch (RpcException | InterruptedException e) {
      controller.setMembers(Map.of());
    }
  }

  private Map<String, ResetController.Member> others(List<RpcMember> members) {
    var others = new HashMap<String, ResetController.Member>();
    for (var member : members) {
      var state =
          switch (member.status()) {
            case "alive" ->
                member.isUnreachable()
                    ? ResetController.State.UNREACHABLE
                    : ResetController.State.ALIVE;
            case "failed" -> ResetController.State.FAILED;
            default -> null;
          };
      var address = Address.of(member.addr(), member.port());
      if (state != null && address.isDialable() && !member.name().equals(self)) {
        others.put(member.name(), new ResetController.Member(address, state));
      }
    }
    return others;
  }
}
