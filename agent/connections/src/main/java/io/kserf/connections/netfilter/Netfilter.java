package io.kserf.connections.netfilter;

import static io.kserf.connections.netfilter.Netlink.concat;
import static io.kserf.connections.netfilter.Netlink.hostOrder;

import io.kserf.connections.sync.WatchedNode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The {@link DataPath} of Linux 5.13 and later. It needs NET_ADMIN and NET_RAW in the node's
 * network namespace. Methods throw {@link LinuxException}, after which the instance must be closed.
 * Closing it removes all rules.
 */
public final class Netfilter implements DataPath, AutoCloseable {
  /** With this protocol the caller writes the IP header, and the socket receives nothing. */
  private static final int IPPROTO_RAW = 255;

  private static final byte SYN = 0x02;
  private static final byte SYN_ACK = 0x12;
  private static final byte TCP_HEADER = 20;
  private static final byte HOP_LIMIT = 64;

  private final Nftables nftables;
  private final Conntrack conntrack = new Conntrack();
  private final RawSocket ipv4 = new RawSocket(RawSocket.AF_INET, IPPROTO_RAW);

  /** Opened on first use, because a kernel may lack IPv6. */
  private @Nullable RawSocket ipv6;

  /**
   * @param table the name of the nftables table, which no other process may use
   */
  public Netfilter(String table) {
    nftables = new Nftables(table);
  }

  @Override
  public void setRules(List<WatchedNode> avoided, List<WatchedNode> rejected) {
    nftables.replace(avoided, rejected);
  }

  @Override
  public List<Connection> connections(Predicate<Connection> filter) {
    return conntrack.list(filter);
  }

  @Override
  public List<Connection> unansweredConnections(Predicate<Connection> filter) {
    return conntrack.listUnanswered(filter);
  }

  @Override
  public void rebalance(Connection connection) {
    conntrack.deleteUnlessOpen(connection);
  }

  /**
   * A client accepts a reset only with the exact sequence number, which conntrack does not expose.
   * But it answers an unexpected SYN from its server with an ACK (RFC 5961, section 4), from which
   * the reject rule derives that number. Linux sends one such ACK per socket in 500 ms.
   */
  @Override
  public void provoke(Connection connection) {
    var from = connection.server().ip();
    var to = connection.client().ip();
    var tcp = tcpHeader(connection);
    try {
      if (to.length == 4) {
        // The kernel fills in the length and the checksum.
        byte[] header = {0x45, 0, 0, 0, 0, 0, 0x40, 0, HOP_LIMIT, Conntrack.TCP, 0, 0};
        ipv4.send(
            concat(header, from, to, tcp),
            hostOrder(16).putShort((short) RawSocket.AF_INET).put(4, to).array());
      } else {
        if (ipv6 == null) {
          ipv6 = new RawSocket(RawSocket.AF_INET6, IPPROTO_RAW);
        }
        byte[] header = {0x60, 0, 0, 0, 0, TCP_HEADER, Conntrack.TCP, HOP_LIMIT};
        ipv6.send(
            concat(header, from, to, tcp),
            hostOrder(28).putShort((short) RawSocket.AF_INET6).put(8, to).array());
      }
    } catch (LinuxException e) {
      // The client's pod may be gone, or a buffer may be full. The next sweep tries again.
    }
  }

  /**
   * Returns a segment from the server with sequence number 0, which conntrack translates as usual.
   */
  private static byte[] tcpHeader(Connection connection) {
    var header =
        ByteBuffer.allocate(TCP_HEADER)
            .putChar((char) connection.server().port())
            .putChar((char) connection.client().port())
            .putLong(0)
            .put((byte) (TCP_HEADER / 4 << 4))
            .put(connection.isConnecting() ? SYN : SYN_ACK);
    // The checksum covers a pseudo-header with the addresses, the protocol and the length (RFC
    // 9293).
    int sum = Conntrack.TCP + TCP_HEADER;
    var words =
        ByteBuffer.wrap(concat(connection.server().ip(), connection.client().ip(), header.array()));
    while (words.hasRemaining()) {
      sum += words.getChar();
    }
    while (sum > 0xffff) {
      sum = (sum & 0xffff) + (sum >> 16);
    }
    return header.putChar(16, (char) ~sum).array();
  }

  @Override
  public void close() {
    nftables.close();
    conntrack.close();
    ipv4.close();
    if (ipv6 != null) {
      ipv6.close();
    }
  }
}
