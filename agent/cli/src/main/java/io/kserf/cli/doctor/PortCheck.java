package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.fail;
import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import io.kserf.cli.doctor.BoundSocket.Transport;
import io.kserf.swim.Address;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that no process other than the agent holds the agent's ports.
 *
 * @param gossip the agent's gossip address, or the one that it would use
 * @param rpc the agent's RPC address, if that is a TCP port on this host
 * @param agentRuns whether the agent responded, even with an error
 */
record PortCheck(Path proc, Address gossip, Optional<Address> rpc, boolean agentRuns) {
  private static final String PORT_TAKEN_REMEDY =
      "stop that process, or move the agent to another port with -bind; Docker Swarm and MetalLB's"
          + " speaker use 7946 as well";

  List<Finding> run() {
    var findings = new ArrayList<Finding>();
    Optional<SocketOwner> agent = rpc.flatMap(at -> owner(Transport.TCP, at));
    boolean inUse = agentRuns || agent.isPresent() && hasGossipPorts(agent);
    for (Transport transport : Transport.values()) {
      findings.add(inUse ? checkPortInUse(transport, agent) : checkPortFree(transport, gossip));
    }
    if (!inUse) {
      rpc.ifPresent(at -> findings.add(checkPortFree(Transport.TCP, at)));
    }
    return findings;
  }

  /**
   * A process that holds both the RPC and gossip ports is an agent, even if it does not respond.
   */
  private boolean hasGossipPorts(Optional<SocketOwner> process) {
    return Stream.of(Transport.values())
        .allMatch(transport -> owner(transport, gossip).equals(process));
  }

  private static String check(Transport transport, Address address) {
    return "port %d/%s".formatted(address.port(), transport.text());
  }

  private Optional<SocketOwner> owner(Transport transport, Address address) {
    return BoundSocket.find(proc, transport, address)
        .flatMap(socket -> SocketOwner.of(proc, socket));
  }

  private Finding checkPortInUse(Transport transport, Optional<SocketOwner> agent) {
    String check = check(transport, gossip);
    Optional<BoundSocket> socket = BoundSocket.find(proc, transport, gossip);
    if (socket.isEmpty()) {
      return warn(
          check,
          "no process on this host holds the port, although the agent responds to RPC",
          "the agent is in another network namespace or on another host: run this check there");
    }
    Optional<SocketOwner> owner = SocketOwner.of(proc, socket.get());
    if (owner.isPresent() && agent.isPresent() && !owner.equals(agent)) {
      return fail(
          check,
          "belongs to %s, not to the agent, %s".formatted(owner.get(), agent.get()),
          PORT_TAKEN_REMEDY);
    }
    return ok(check, owner.map(it -> "belongs to " + it).orElse("is in use, as expected"));
  }

  private Finding checkPortFree(Transport transport, Address address) {
    String check = check(transport, address);
    try {
      bind(transport, address);
      return ok(check, "is free on " + address.ipText());
    } catch (IOException e) {
      if (SocketError.of(e) != SocketError.ADDRESS_IN_USE) {
        return fail(
            check,
            "cannot be bound on " + address.ipText() + ": " + e.getMessage(),
            "check that the address belongs to this host");
      }
      String process =
          owner(transport, address).map(Object::toString).orElse("a process of another user");
      return fail(check, "belongs to " + process + ", and no agent answers", PORT_TAKEN_REMEDY);
    }
  }

  private static void bind(Transport transport, Address address) throws IOException {
    var where = new InetSocketAddress(InetAddress.getByAddress(address.ip()), address.port());
    switch (transport) {
      case TCP -> {
        try (var socket = new ServerSocket()) {
          socket.bind(where);
        }
      }
      case UDP -> new DatagramSocket(where).close();
    }
  }
}
