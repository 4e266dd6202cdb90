package io.kserf.connections.netfilter;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;

/**
 * A netlink socket to netfilter, and the encoding of its messages; see {@code netlink(7)} and
 * {@code linux/netfilter/nfnetlink.h}. Headers use the host's byte order, and values the network's.
 * Not thread-safe.
 */
final class Netlink implements AutoCloseable {
  static final int ACK = 0x4;
  static final int DUMP = 0x300;
  static final int CREATE = 0x400;
  static final int APPEND = 0x800;

  private static final int REQUEST = 0x1;
  private static final int NETLINK_NETFILTER = 12;
  private static final int NLMSG_ERROR = 2;
  private static final int NLMSG_DONE = 3;
  private static final int NLA_F_NESTED = 0x8000;
  private static final int NLA_TYPE_MASK = 0x3fff;

  /** The size of {@code struct nlmsghdr}. */
  private static final int HEADER = 16;

  /** The size of {@code struct nfgenmsg}, which precedes the attributes. */
  private static final int NETFILTER_HEADER = 4;

  private static final int ATTRIBUTE_HEADER = 4;

  private final RawSocket socket = new RawSocket(RawSocket.AF_NETLINK, NETLINK_NETFILTER);

  /** A {@code struct sockaddr_nl} with port 0. */
  private final byte[] kernel = hostOrder(12).putShort((short) RawSocket.AF_NETLINK).array();

  /** Allows requests of this size. */
  void reserve(int bytes) {
    socket.setSendBuffer(bytes);
  }

  /**
   * Sends messages, and reads the responses up to the first acknowledgement or the end of a dump.
   *
   * @param entries receives the attributes of each response
   * @throws LinuxException if the kernel refuses a message. After a refused batch, more errors may
   *     be waiting, so the socket must be closed
   */
  void request(String operation, byte[] messages, Consumer<ByteBuffer> entries) {
    socket.send(messages, kernel);
    while (true) {
      var in = socket.receive();
      for (int at = 0; at < in.limit(); at += align(in.getInt(at))) {
        int type = in.getChar(at + Integer.BYTES);
        if (type == NLMSG_ERROR || type == NLMSG_DONE) {
          int error = -in.getInt(at + HEADER);
          if (error > 0) {
            throw new LinuxException(operation, error);
          }
          return;
        }
        int headers = HEADER + NETFILTER_HEADER;
        entries.accept(in.slice(at + headers, in.getInt(at) - headers));
      }
    }
  }

  @Override
  public void close() {
    socket.close();
  }

  static byte[] message(int type, int flags, int family, int resource, byte[]... attributes) {
    var body = concat(attributes);
    int size = HEADER + NETFILTER_HEADER + body.length;
    return hostOrder(size)
        .putInt(size)
        .putShort((short) type)
        .putShort((short) (REQUEST | flags))
        .putLong(0) // The sequence number and the sender's port.
        .put(new byte[] {(byte) family, 0, 0, (byte) resource})
        .put(body)
        .array();
  }

  static byte[] attribute(int type, byte[] value) {
    int size = ATTRIBUTE_HEADER + value.length;
    return hostOrder(align(size)).putShort((short) size).putShort((short) type).put(value).array();
  }

  static byte[] nested(int type, byte[]... attributes) {
    return attribute(type | NLA_F_NESTED, concat(attributes));
  }

  static byte[] text(int type, String value) {
    return attribute(type, (value + '\0').getBytes(US_ASCII));
  }

  static byte[] number(int type, int value) {
    return attribute(type, ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
  }

  /** Returns the value of the attribute at a path of types; an empty buffer if there is none. */
  static ByteBuffer find(ByteBuffer attributes, int... path) {
    var in = attributes;
    for (int type : path) {
      var headers = in.duplicate().order(ByteOrder.nativeOrder());
      int at = 0;
      while (at < in.limit() && (headers.getChar(at + Short.BYTES) & NLA_TYPE_MASK) != type) {
        at += align(Math.max(ATTRIBUTE_HEADER, headers.getChar(at)));
      }
      if (at >= in.limit()) {
        return in.slice(0, 0);
      }
      in = in.slice(at + ATTRIBUTE_HEADER, headers.getChar(at) - ATTRIBUTE_HEADER);
    }
    return in;
  }

  static byte[] bytes(ByteBuffer value) {
    var bytes = new byte[value.limit()];
    value.get(0, bytes);
    return bytes;
  }

  static byte[] concat(byte[]... parts) {
    var all = new ByteArrayOutputStream();
    for (var part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }

  static ByteBuffer hostOrder(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.nativeOrder());
  }

  private static int align(int size) {
    return (size + 3) & ~3;
  }
}
