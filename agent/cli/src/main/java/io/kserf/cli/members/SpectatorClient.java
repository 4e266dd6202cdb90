package io.kserf.cli.members;

import io.kserf.cli.command.CommandException;
import io.kserf.daemon.agent.SpectatorSetup;
import io.kserf.daemon.rpc.ConnectionRejectedException;
import io.kserf.daemon.rpc.RpcEvents;
import io.kserf.daemon.rpc.RpcMembers;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest.MembersFiltered;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import io.kserf.spectator.GossipSystem;
import io.kserf.spectator.Spectator;
import io.kserf.spectator.SpectatorConfig;
import io.kserf.spectator.ViewCollector;
import io.kserf.swim.Log;
import io.kserf.swim.SwimException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tells commands about a cluster what an agent would, without joining it. */
record SpectatorClient(Spectator spectator) implements AutoCloseable {
  /**
   * @param log gets the reasons of members that do not answer
   * @throws CommandException if no member answers
   */
  static SpectatorClient start(SpectateFlags flags, Log log) {
    try {
      return new SpectatorClient(Spectator.start(flags.config(log)));
    } catch (SerfException | SwimException e) {
      throw failure(e);
    }
  }

  /**
   * Asks all members how they see the cluster.
   *
   * @throws CommandException if no member answers
   */
  static RpcComparison compare(SpectateFlags flags) {
    try {
      return RpcMembers.comparison(new ViewCollector(flags.config(Log.silent())).compare());
    } catch (SerfException | SwimException e) {
      throw failure(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted");
    }
  }

  private static CommandException failure(RuntimeException e) {
    String reason = String.valueOf(e.getMessage());
    var failure = new CommandException("Error reading the cluster: " + reason);
    return reason.contains("does not run Serf")
        ? failure.withAdvice(
            "use -as=alertmanager or -as=memberlist for clusters that do not run Serf")
        : failure;
  }

  /**
   * @throws CommandException if an expression is malformed
   */
  List<RpcMember> members(MembersFiltered filter) {
    try {
      return RpcMembers.of(RpcMembers.filter(spectator.members(), filter));
    } catch (ConnectionRejectedException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  /** Hands each event from now on to the receiver, on a thread of its own. */
  void stream(Consumer<RpcEvent> receiver) {
    var isFirst = new AtomicBoolean(true); // The join of those that were there already.
    spectator
        .events()
        .subscribe(
            event -> {
              if (!isFirst.getAndSet(false)) {
                receiver.accept(RpcEvents.of(event, SpectatorClient::unseen));
              }
            });
  }

  private static long unseen(ClusterEvent.Query query) {
    throw new IllegalStateException("spectators see no queries");
  }

  /** A line for the user if the members may be outdated; else empty. */
  String outage() {
    return spectator.outage().map(Throwable::getMessage).orElse("");
  }

  @Override
  public void close() {
    spectator.close();
  }
}
