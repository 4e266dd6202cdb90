package io.kserf.cli.members;

import io.kserf.cli.command.CommandException;
import io.kserf.daemon.rpc.ConnectionRejectedException;
import io.kserf.daemon.rpc.RpcEvents;
import io.kserf.daemon.rpc.RpcMembers;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest.MembersFiltered;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import io.kserf.spectator.Spectator;
import io.kserf.spectator.ViewCollector;
import io.kserf.swim.Log;
import io.kserf.swim.SwimException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Presents a spectated cluster to commands in the form that an agent's RPC would. */
public record SpectatorClient(Spectator spectator) implements AutoCloseable {
  private static final String READ_FAILED = "Error reading the cluster: ";

  /**
   * @param log receives the reason whenever a member does not respond
   * @throws CommandException if no member responds
   */
  public static SpectatorClient start(SpectateFlags flags, Log log) {
    try {
      return new SpectatorClient(Spectator.start(flags.config(log)));
    } catch (SerfException | SwimException e) {
      throw new CommandException(READ_FAILED + e.getMessage());
    }
  }

  /**
   * Collects and compares every member's view of the cluster.
   *
   * @throws CommandException if no member responds
   */
  public static RpcComparison compare(SpectateFlags flags) {
    try {
      return RpcMembers.comparison(new ViewCollector(flags.config(Log.silent())).compare());
    } catch (SerfException | SwimException e) {
      throw new CommandException(READ_FAILED + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted");
    }
  }

  /**
   * @throws CommandException if a filter is not a valid regular expression
   */
  List<RpcMember> members(MembersFiltered filter) {
    try {
      return RpcMembers.of(RpcMembers.filter(spectator.members(), filter));
    } catch (ConnectionRejectedException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns all members.
   *
   * @throws CommandException if the list may be outdated
   */
  public List<RpcMember> currentMembers() {
    if (spectator.outage().isPresent()) {
      throw new CommandException(outage());
    }
    return RpcMembers.of(spectator.members());
  }

  /** Passes all future events to the receiver, on a separate thread. */
  public void stream(Consumer<RpcEvent> receiver) {
    var isFirst = new AtomicBoolean(true); // The first event lists the existing members.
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

  /** Returns a notice for the user if the member list may be outdated, or else an empty string. */
  String outage() {
    return spectator.outage().map(Throwable::getMessage).orElse("");
  }

  @Override
  public void close() {
    spectator.close();
  }
}
