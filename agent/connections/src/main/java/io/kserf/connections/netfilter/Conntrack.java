package io.kserf.connections.netfilter;

import static io.kserf.connections.netfilter.Netlink.bytes;
import static io.kserf.connections.netfilter.Netlink.find;

import io.kserf.swim.Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The kernel's table of tracked connections. The constants are those of {@code
 * linux/netfilter/nfnetlink_conntrack.h}. Not thread-safe.
 */
final class Conntrack implements AutoCloseable {
  static final byte TCP = 6;

  // Bits of an entry's status.
  private static final int SEEN_REPLY = 0x2;
  static final int CONFIRMED = 0x8;
  static final int DNAT = 0x20;

  private static final int GET = 0x101;
  private static final int DELETE = 0x102;

  private static final int TUPLE_ORIGINAL = 1;
  private static final int TUPLE_REPLY = 2;
  private static final int STATUS = 3;
  private static final int PROTOINFO = 4;
  private static final int ID = 12;
  private static final int ZONE = 18;
  private static final int STATUS_MASK = 26;
  private static final int PROTOINFO_TCP = 1;
  private static final int TCP_STATE = 1;
  private static final int TUPLE_IP = 1;
  private static final int TUPLE_PROTO = 2;
  private static final int IPV4_SOURCE = 1;
  private static final int IPV6_SOURCE = 3;
  private static final int SOURCE_PORT = 2;

  private static final int SYN_SENT = 1;
  private static final int TIME_WAIT = 7;
  private static final int CLOSE = 8;

  private final Netlink netlink = new Netlink();

  /** Lists the TCP connections of both address families that match a filter. */
  List<Connection> list(Predicate<Connection> filter) {
    return dump(filter);
  }

  /**
   * Since Linux 5.15, the kernel skips all other entries. Older kernels ignore the status in the
   * request.
   */
  List<Connection> listUnanswered(Predicate<Connection> filter) {
    return dump(
        it -> it.isConnecting() && it.isTranslated() && filter.test(it),
        Netlink.number(STATUS, DNAT),
        Netlink.number(STATUS_MASK, DNAT | SEEN_REPLY));
  }

  private List<Connection> dump(Predicate<Connection> filter, byte[]... attributes) {
    var connections = new ArrayList<Connection>();
    netlink.request(
        "listing tracked connections",
        Netlink.message(GET, Netlink.DUMP, 0, 0, attributes),
        entry -> decode(entry).filter(filter).ifPresent(connections::add));
    return connections;
  }

  private static Optional<Connection> decode(ByteBuffer entry) {
    var state = find(entry, PROTOINFO, PROTOINFO_TCP, TCP_STATE);
    // Entries in other zones belong to Open vSwitch or a service mesh, and our packets would miss
    // them.
    if (!state.hasRemaining() || state.get(0) == TIME_WAIT || find(entry, ZONE).hasRemaining()) {
      return Optional.empty();
    }
    var reply = find(entry, TUPLE_REPLY);
    return Optional.of(
        new Connection(
            find(entry, ID).getInt(0),
            endpoint(reply, 0),
            endpoint(reply, 1),
            (find(entry, STATUS).getInt(0) & DNAT) != 0,
            switch (state.get(0)) {
              case SYN_SENT -> Connection.State.CONNECTING;
              case CLOSE -> Connection.State.CLOSED;
              default -> Connection.State.OPEN;
            },
            bytes(find(entry, TUPLE_ORIGINAL))));
  }

  /**
   * @param side 0 for the tuple's source, 1 for its destination
   */
  private static Address endpoint(ByteBuffer tuple, int side) {
    var ipv4 = find(tuple, TUPLE_IP, IPV4_SOURCE + side);
    return Address.of(
        bytes(ipv4.hasRemaining() ? ipv4 : find(tuple, TUPLE_IP, IPV6_SOURCE + side)),
        find(tuple, TUPLE_PROTO, SOURCE_PORT + side).getChar(0));
  }

  /**
   * Deletes an entry, unless it has expired, has been replaced or is open. The entry is read again
   * first, because a connection that was answered during a long listing would break without it.
   */
  void deleteUnlessOpen(Connection connection) {
    try {
      var current = new ArrayList<Connection>();
      netlink.request(
          "reading a tracked connection",
          messageAbout(connection, GET),
          entry -> decode(entry).ifPresent(current::add));
      if (current.stream().noneMatch(Connection::isOpen)) {
        netlink.request("deleting a tracked connection", messageAbout(connection, DELETE), _ -> {});
      }
    } catch (LinuxException e) {
      if (e.errno() != LinuxException.ENOENT) {
        throw e;
      }
    }
  }

  private static byte[] messageAbout(Connection connection, int type) {
    int family = connection.server().ip().length == 4 ? RawSocket.AF_INET : RawSocket.AF_INET6;
    return Netlink.message(
        type,
        Netlink.ACK,
        family,
        0,
        Netlink.nested(TUPLE_ORIGINAL, connection.originalTuple()),
        Netlink.number(ID, connection.id()));
  }

  @Override
  public void close() {
    netlink.close();
  }
}
