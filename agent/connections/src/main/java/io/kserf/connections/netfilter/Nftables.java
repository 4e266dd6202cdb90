package io.kserf.connections.netfilter;

import static io.kserf.connections.netfilter.Netlink.attribute;
import static io.kserf.connections.netfilter.Netlink.concat;
import static io.kserf.connections.netfilter.Netlink.nested;
import static io.kserf.connections.netfilter.Netlink.number;
import static io.kserf.connections.netfilter.Netlink.text;

import io.kserf.connections.sync.WatchedNode;
import io.kserf.swim.Cidr;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * An nftables table that belongs to this process. The kernel removes the table when its netlink
 * socket is closed, also after {@code kill -9}, and no other process can change it. The constants
 * are those of {@code linux/netfilter/nf_tables.h}. Not thread-safe.
 *
 * <pre>
 * meta l4proto tcp ct direction original ct reply ip saddr RANGE
 * ct reply proto-src != SPARED_PORT (for each), followed by:
 *
 * postrouting:        ct status &amp; (dnat|confirmed) == dnat drop
 * prerouting, output: ct status dnat tcp flags &amp; (syn|ack) == syn drop
 * prerouting, output: tcp dport != 9 reject with tcp reset
 * </pre>
 */
final class Nftables implements AutoCloseable {
  private static final int SUBSYSTEM = 10;
  private static final int BATCH_BEGIN = 16;
  private static final int BATCH_END = 17;
  private static final int NEW_TABLE = 0;
  private static final int NEW_CHAIN = 3;
  private static final int NEW_RULE = 6;
  private static final int DELETE_RULE = 8;
  private static final int FAMILY_INET = 1;
  private static final int TABLE_F_OWNER = 2;
  private static final int REGISTER = 1;
  private static final int META_L4PROTO = 16;
  private static final int CT_DIRECTION = 1;
  private static final int CT_STATUS = 2;
  private static final int CT_PROTO_SRC = 11;
  private static final int CT_SRC_IP = 19;
  private static final int CT_SRC_IP6 = 21;
  private static final int PAYLOAD_TRANSPORT_HEADER = 2;
  private static final int CMP_NOT_EQUAL = 1;
  private static final int TCP_DESTINATION_PORT_OFFSET = 2;
  private static final int TCP_FLAGS_OFFSET = 13;
  private static final byte SYN = 0x02;
  private static final byte ACK = 0x10;
  private static final byte ORIGINAL = 0;
  private static final byte REPLY = 1;
  private static final int REJECT_TCP_RST = 1;
  private static final int VERDICT_DROP = 0;

  /** The default send buffer is large enough for a batch of this size. */
  private static final int SMALL_BATCH = 100_000;

  private final Netlink netlink = new Netlink();
  private final byte[] table;

  private enum Chain {
    // After connection tracking (-200), but before DNAT (-100). After DNAT, the reset for a pod on
    // a
    // bridge would have the dead pod's address instead of the Service's, and would be ignored.
    PREROUTING(0, -110),
    OUTPUT(3, -110),
    POSTROUTING(4, 0);

    private final int hook;
    private final int priority;

    Chain(int hook, int priority) {
      this.hook = hook;
      this.priority = priority;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Nftables(String name) {
    table = text(1, name);
  }

  /** Replaces all rules in one transaction; see {@link DataPath#setRules}. */
  void replace(List<WatchedNode> avoided, List<WatchedNode> rejected) {
    var batch = new ByteArrayOutputStream();
    batch.writeBytes(Netlink.message(BATCH_BEGIN, 0, 0, SUBSYSTEM));
    batch.writeBytes(message(NEW_TABLE, Netlink.CREATE, number(2, TABLE_F_OWNER)));
    batch.writeBytes(message(DELETE_RULE, 0));
    for (var chain : Chain.values()) {
      var hook = nested(4, number(1, chain.hook), number(2, chain.priority));
      batch.writeBytes(
          message(NEW_CHAIN, Netlink.CREATE, text(3, chain.label()), hook, text(7, "filter")));
    }
    // A first packet that is dropped leaves no conntrack entry. So the Service chooses a pod again
    // when the client repeats the packet.
    var dropNew = concat(status(Conntrack.DNAT | Conntrack.CONFIRMED, Conntrack.DNAT), drop());
    for (var node : avoided) {
      node.pods().forEach(range -> batch.writeBytes(rule(Chain.POSTROUTING, node, range, dropNew)));
      node.hosts().forEach(host -> batch.writeBytes(rule(Chain.POSTROUTING, node, host, dropNew)));
    }
    // An agent would take a reset of its probe for an answer from the pod.
    var reject = concat(isNotProbe(), expression("reject", number(1, REJECT_TCP_RST)));
    // A SYN that meets the entry of an earlier connection is not refused, so that the client
    // repeats it
    // after the entry has been deleted.
    var dropSyn =
        concat(
            status(Conntrack.DNAT, Conntrack.DNAT),
            tcpHeader(TCP_FLAGS_OFFSET, 1),
            and(new byte[] {SYN | ACK}),
            equalTo(SYN),
            drop());
    var rejectIfTranslated = concat(status(Conntrack.DNAT, Conntrack.DNAT), reject);
    for (var node : rejected) {
      for (var chain : List.of(Chain.PREROUTING, Chain.OUTPUT)) {
        Stream.concat(node.pods().stream(), node.hosts().stream())
            .forEach(range -> batch.writeBytes(rule(chain, node, range, dropSyn)));
        node.pods().forEach(range -> batch.writeBytes(rule(chain, node, range, reject)));
        node.hosts().forEach(host -> batch.writeBytes(rule(chain, node, host, rejectIfTranslated)));
      }
    }
    // Only the last message is acknowledged, because thousands of responses would overflow the
    // socket.
    batch.writeBytes(message(NEW_TABLE, Netlink.CREATE | Netlink.ACK, number(2, TABLE_F_OWNER)));
    batch.writeBytes(Netlink.message(BATCH_END, 0, 0, SUBSYSTEM));
    if (batch.size() > SMALL_BATCH) {
      netlink.reserve(batch.size());
    }
    netlink.request("writing nftables rules", batch.toByteArray(), _ -> {});
  }

  /** Returns a rule for TCP packets to a server in the range, unless its port is spared. */
  private byte[] rule(Chain chain, WatchedNode node, Cidr range, byte[] action) {
    var network = range.address().ip().clone();
    var mask = new byte[network.length];
    for (int i = 0; i < mask.length; i++) {
      mask[i] = (byte) (0xff00 >> Math.clamp(range.prefixLength() - 8L * i, 0, 8));
      network[i] &= mask[i];
    }
    int source = network.length == 4 ? CT_SRC_IP : CT_SRC_IP6;
    var expressions =
        nested(
            4,
            load("meta", META_L4PROTO),
            equalTo(Conntrack.TCP),
            load("ct", CT_DIRECTION),
            equalTo(ORIGINAL),
            loadFromReply(source),
            and(mask),
            equalTo(network),
            isNotSpared(node),
            action);
    return message(NEW_RULE, Netlink.CREATE | Netlink.APPEND, text(2, chain.label()), expressions);
  }

  private byte[] message(int type, int flags, byte[]... attributes) {
    return Netlink.message(SUBSYSTEM << 8 | type, flags, FAMILY_INET, 0, table, concat(attributes));
  }

  private static byte[] status(int mask, int value) {
    return concat(
        load("ct", CT_STATUS),
        and(Netlink.hostOrder(Integer.BYTES).putInt(mask).array()),
        equalTo(Netlink.hostOrder(Integer.BYTES).putInt(value).array()));
  }

  private static byte[] isNotProbe() {
    return concat(
        tcpHeader(TCP_DESTINATION_PORT_OFFSET, Short.BYTES), isNotPort(WatchedNode.POD_PROBE_PORT));
  }

  /** Before DNAT, the packet has the Service's port, so the server's port comes from conntrack. */
  private static byte[] isNotSpared(WatchedNode node) {
    var expressions = loadFromReply(CT_PROTO_SRC);
    for (int port : node.sparedPorts()) {
      expressions = concat(expressions, isNotPort(port));
    }
    return expressions;
  }

  private static byte[] isNotPort(int port) {
    var value = new byte[] {(byte) (port >> 8), (byte) port};
    return expression("cmp", number(1, REGISTER), number(2, CMP_NOT_EQUAL), data(3, value));
  }

  private static byte[] loadFromReply(int key) {
    return expression("ct", number(1, REGISTER), number(2, key), attribute(3, new byte[] {REPLY}));
  }

  private static byte[] tcpHeader(int offset, int length) {
    return expression(
        "payload",
        number(1, REGISTER),
        number(2, PAYLOAD_TRANSPORT_HEADER),
        number(3, offset),
        number(4, length));
  }

  private static byte[] load(String source, int key) {
    return expression(source, number(1, REGISTER), number(2, key));
  }

  private static byte[] and(byte[] mask) {
    return expression(
        "bitwise",
        number(1, REGISTER),
        number(2, REGISTER),
        number(3, mask.length),
        data(4, mask),
        data(5, new byte[mask.length]));
  }

  private static byte[] equalTo(byte... value) {
    return expression("cmp", number(1, REGISTER), number(2, 0), data(3, value));
  }

  private static byte[] drop() {
    return expression("immediate", number(1, 0), nested(2, nested(2, number(1, VERDICT_DROP))));
  }

  private static byte[] data(int type, byte[] value) {
    return nested(type, attribute(1, value));
  }

  private static byte[] expression(String name, byte[]... attributes) {
    return nested(1, text(1, name), nested(2, attributes));
  }

  @Override
  public void close() {
    netlink.close();
  }
}
