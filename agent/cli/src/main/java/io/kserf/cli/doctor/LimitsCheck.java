package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import io.kserf.cli.doctor.BoundSocket.Transport;
import io.kserf.swim.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Checks the system limits that apply to the agent: open files, the receive buffer and the MTU.
 *
 * @param gossip the agent's gossip address
 */
record LimitsCheck(Path proc, Address gossip) {
  /** A fully loaded agent has 512 RPC connections and 127 gossip streams open. */
  static final long ENOUGH_FILES = 1_024;

  /** The buffer size that both Kserf's and HashiCorp's agents request. */
  private static final long RECEIVE_BUFFER_BYTES = 2 << 20;

  private static final int IP_UDP_HEADERS_BYTES = 48;

  List<Finding> run() {
    Optional<BoundSocket> socket = BoundSocket.find(proc, Transport.UDP, gossip);
    var findings = new ArrayList<Finding>();
    socket
        .flatMap(udp -> SocketOwner.of(proc, udp))
        .flatMap(this::openFiles)
        .ifPresent(findings::add);
    socket.map(this::receiveBuffer).ifPresent(findings::add);
    mtu().ifPresent(findings::add);
    return findings;
  }

  private Optional<Finding> openFiles(SocketOwner agent) {
    Path limits = proc.resolve(String.valueOf(agent.pid())).resolve("limits");
    try (Stream<String> lines = Files.lines(limits)) {
      return lines
          .filter(line -> line.startsWith("Max open files"))
          .map(line -> openFiles(line.split("\\s+")[3]))
          .findFirst();
    } catch (IOException e) {
      return Optional.empty(); // The process belongs to another user.
    }
  }

  static Finding openFiles(String soft) {
    String found = "the agent's limit is %s".formatted(soft);
    return soft.equals("unlimited") || Long.parseLong(soft) >= ENOUGH_FILES
        ? ok("open files", found)
        : warn(
            "open files",
            found,
            "raise the limit to %d with LimitNOFILE in the systemd unit, or with ulimit -n"
                .formatted(ENOUGH_FILES));
  }

  private Finding receiveBuffer(BoundSocket socket) {
    String found = "%,d packets were dropped because the buffer was full".formatted(socket.drops());
    OptionalLong bufferLimit = bufferLimit();
    if (bufferLimit.isPresent() && bufferLimit.getAsLong() < RECEIVE_BUFFER_BYTES) {
      found +=
          "; the agent requests %,d bytes but gets %,d"
              .formatted(RECEIVE_BUFFER_BYTES, bufferLimit.getAsLong());
    }
    return socket.drops() == 0
        ? ok("receive buffer", found)
        : warn(
            "receive buffer",
            found,
            "run sysctl net.core.rmem_max=%d and restart the agent; if that is already set, give the agent more CPU"
                .formatted(RECEIVE_BUFFER_BYTES));
  }

  /**
   * The kernel returns this file's value only to the first read call. Reading lines uses one call,
   * whereas the methods that read a whole file use several.
   */
  private OptionalLong bufferLimit() {
    try (Stream<String> lines = Files.lines(proc.resolve("sys/net/core/rmem_max"))) {
      return lines.mapToLong(Long::parseLong).findFirst();
    } catch (IOException | NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  private Optional<Finding> mtu() {
    try {
      NetworkInterface card =
          NetworkInterface.getByInetAddress(InetAddress.getByAddress(gossip.ip()));
      return card == null ? Optional.empty() : Optional.of(mtu(card.getName(), card.getMTU()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  static Finding mtu(String card, int bytes) {
    int needed = UdpPing.LARGEST_PACKET_BYTES + IP_UDP_HEADERS_BYTES;
    String found = "%,d bytes on %s".formatted(bytes, card);
    return bytes >= needed
        ? ok("mtu", found)
        : warn(
            "mtu",
            found,
            "gossip packets of the default size need %,d bytes and are fragmented: raise the MTU if the network allows it, or set -packet-size"
                .formatted(needed));
  }
}
