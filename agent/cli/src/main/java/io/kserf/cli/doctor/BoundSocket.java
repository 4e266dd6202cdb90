package io.kserf.cli.doctor;

import io.kserf.swim.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A listening TCP socket or a UDP socket on this host, as Linux lists it in {@code /proc/net}.
 *
 * @param inode identifies the socket among the open files of processes
 * @param drops the number of packets that were dropped because they were not read fast enough
 */
record BoundSocket(Transport transport, Address address, long inode, long drops) {
  enum Transport {
    TCP,
    UDP;

    String text() {
      return this == TCP ? "tcp" : "udp";
    }
  }

  private static final String LISTEN_STATE = "0A";
  private static final int LOCAL_COLUMN = 1;
  private static final int STATE_COLUMN = 3;
  private static final int INODE_COLUMN = 9;
  private static final int DROPS_COLUMN = 12;

  /** Returns the socket that receives what is sent to this address. */
  static Optional<BoundSocket> find(Path proc, Transport transport, Address address) {
    return all(proc, transport).stream().filter(socket -> socket.receives(address)).findFirst();
  }

  /** Returns all sockets of one transport, or none if the system does not list them. */
  static List<BoundSocket> all(Path proc, Transport transport) {
    var sockets = new ArrayList<BoundSocket>();
    for (String file : List.of(transport.text(), transport.text() + "6")) {
      try (Stream<String> lines = Files.lines(proc.resolve("net").resolve(file))) {
        lines.skip(1).flatMap(line -> parse(transport, line).stream()).forEach(sockets::add);
      } catch (IOException e) {
        // This system is not Linux, or has no IPv6.
      }
    }
    return sockets;
  }

  /** Parses one line of the table. Returns nothing for a TCP connection or an unknown format. */
  static Optional<BoundSocket> parse(Transport transport, String line) {
    String[] fields = line.strip().split("\\s+");
    try {
      if (transport == Transport.TCP && !fields[STATE_COLUMN].equals(LISTEN_STATE)) {
        return Optional.empty();
      }
      long drops = transport == Transport.UDP ? Long.parseLong(fields[DROPS_COLUMN]) : 0;
      return Optional.of(
          new BoundSocket(
              transport,
              address(fields[LOCAL_COLUMN]),
              Long.parseLong(fields[INODE_COLUMN]),
              drops));
    } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  /** The kernel prints the address as 32-bit words in host byte order, which is little-endian. */
  private static Address address(String text) {
    int colon = text.indexOf(':');
    byte[] words = HexFormat.of().parseHex(text.substring(0, colon));
    byte[] ip = new byte[words.length];
    for (int i = 0; i < ip.length; i++) {
      ip[i] = words[i / 4 * 4 + 3 - i % 4];
    }
    return Address.of(ip, Integer.parseInt(text.substring(colon + 1), 16)).unmapped();
  }

  /** Whether this socket receives what is sent to {@code other}. */
  boolean receives(Address other) {
    return address.port() == other.port()
        && (isAny(address) || isAny(other) || address.isSameEndpoint(other));
  }

  private static boolean isAny(Address address) {
    return Arrays.equals(address.ip(), new byte[address.ip().length]);
  }
}
