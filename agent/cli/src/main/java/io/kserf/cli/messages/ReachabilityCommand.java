package io.kserf.cli.messages;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

public final class ReachabilityCommand implements Command {
  private static final String ADVICE =
      """

      What to check:
      * Each node's bind address and port must be reachable from all other nodes, over UDP and TCP.
      * An advertised address must be routed to the bind address.
      * A node behind NAT must advertise an address that the other nodes can reach.
      * Firewalls must allow gossip, which uses 7946/udp and 7946/tcp by default.
      * Packet loss, or too little CPU on an agent, can also make acks miss the deadline.""";

  private final Set<String> acked = new TreeSet<>();
  private boolean verbose;
  private boolean hasDuplicates;
  private long lastAckNanos;

  @Override
  public Help help() {
    return new Help(
        "reachability [options]",
        """
        Pings every member through gossip, and compares the acks with the list of live members. To
        test the path to a single host, use kserf doctor.
        """,
        """
        -verbose                  Shows every ack, and how long the test took.
        """
            + AgentFlags.HELP,
        List.of("kserf reachability", "kserf reachability -verbose"),
        "0 if all live members and no others responded, otherwise 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent.flags().toggle("verbose", on -> verbose = on);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    PrintStream out = console.out();
    try (RpcClient client = agent.connect()) {
      List<RpcMember> members =
          CommandException.onFailure("Error getting members", client::members);
      Set<String> live = new TreeSet<>();
      members.stream().filter(it -> it.status().equals("alive")).forEach(it -> live.add(it.name()));
      out.println("Total members: " + members.size() + ", live members: " + live.size());
      var ping = RpcQuery.of("_serf_ping", new byte[0]);
      var answers = new ResponseQueue(ping, client, console.interrupts(), "Error sending query");
      out.println("Starting reachability test...");
      long start = System.nanoTime();
      lastAckNanos = start;
      if (!answers.forEach(answer -> onAnswer(answer, out))) {
        out.println("Test interrupted");
        return 1;
      }
      if (verbose) {
        out.println(
            "Query time: %s sec, time to last response: %s sec"
                .formatted(seconds(System.nanoTime() - start), seconds(lastAckNanos - start)));
      }
      return report(live, out);
    }
  }

  private void onAnswer(RpcQueryRecord answer, PrintStream out) {
    if (answer instanceof RpcQueryRecord.Ack(String node)) {
      lastAckNanos = System.nanoTime();
      if (verbose) {
        out.println("\tAck from '" + node + "'");
      }
      if (!acked.add(node)) {
        hasDuplicates = true;
        out.println("Duplicate response from '" + node + "'");
      }
    }
  }

  private int report(Set<String> live, PrintStream out) {
    if (hasDuplicates) {
      out.println("Two members may have the same name, or the network is duplicating packets.");
      return 1;
    }
    if (acked.equals(live)) {
      out.println("Successfully contacted all live nodes");
      return 0;
    }
    if (acked.size() > live.size()) {
      out.println("Received more acks than live nodes! Acks from non-live nodes:");
      printNames(acked, live, out);
      out.println("This agent may not know all members yet, or the cluster is changing.");
    } else {
      out.println("Received less acks than live nodes! Missing acks from:");
      printNames(live, acked, out);
      out.println("Gossip to or from these nodes is being lost, or they have just failed.");
    }
    out.println(ADVICE);
    return 1;
  }

  private static void printNames(Set<String> names, Set<String> except, PrintStream out) {
    names.stream().filter(name -> !except.contains(name)).forEach(name -> out.println("\t" + name));
  }

  private static String seconds(long nanos) {
    return BigDecimal.valueOf(nanos, 9).setScale(2, RoundingMode.HALF_EVEN).toPlainString();
  }
}
