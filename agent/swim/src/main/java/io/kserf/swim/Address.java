package io.kserf.swim;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * An IP address in raw bytes, and a port. Memberlist compares the raw bytes, so the 4-byte form of
 * an IPv4 address and its 16-byte mapped form are different addresses. An address is always
 * forwarded in the form in which it was received.
 */
public final class Address implements Comparable<Address> {
  private static final byte[] MAPPED_PREFIX = {
    0, 0, 0, 0, 0, 0, 0, 0, 0, 0, (byte) 0xff, (byte) 0xff
  };

  /** A separate class, so that short commands that only print addresses do not compile patterns. */
  private static final class Syntax {
    /**
     * Stricter than the JDK, which also accepts shortened IPv4 addresses, leading zeros (octal in
     * other parsers) and interface names.
     */
    static final Pattern IP =
        Pattern.compile(
            "((0|[1-9]\\d*)\\.){3}(0|[1-9]\\d*)|(\\p{XDigit}{0,4}:){2,8}\\p{XDigit}{0,4}");

    static final Pattern PORT = Pattern.compile("0|[1-9]\\d{0,4}");
  }

  private final byte[] ip;
  private final int port;

  private Address(byte[] ip, int port) {
    this.ip = ip;
    this.port = port;
  }

  /**
   * @param ip the bytes that were received as an address. Only 4 or 16 bytes are {@linkplain
   *     #isDialable() dialable}. The array is not copied, so the caller must not modify it
   *     afterwards
   * @param port 0 to 65535
   */
  public static Address of(byte[] ip, int port) {
    if (port < 0 || port > 65535) {
      throw new IllegalArgumentException("port " + port + " is not in 0..65535");
    }
    return new Address(ip, port);
  }

  /** Creates an IPv4 address in its 4-byte form. */
  public static Address ipv4(int a, int b, int c, int d, int port) {
    return of(new byte[] {(byte) a, (byte) b, (byte) c, (byte) d}, port);
  }

  /**
   * Parses an IP address and a port in the format of {@link #toString()}. An IPv4 address is
   * returned in its 4-byte form.
   *
   * @throws IllegalArgumentException if the text has any other format, for example a host name
   */
  public static Address parse(String text) {
    int colon = text.lastIndexOf(':');
    String host = text.substring(0, Math.max(colon, 0));
    String port = text.substring(colon + 1);
    boolean isIpv6 = host.contains(":");
    try {
      if (!Syntax.PORT.matcher(port).matches()
          || isIpv6 != (host.startsWith("[") && host.endsWith("]"))) {
        throw new IllegalArgumentException("the port or the brackets are malformed");
      }
      return of(
          parseIp(isIpv6 ? host.substring(1, host.length() - 1) : host), Integer.parseInt(port));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'%s' is not an IP address with a port (10.0.0.1:7946 or [fd00::1]:7946)".formatted(text),
          e);
    }
  }

  /** Parses an IP address without brackets or port. Performs no name lookup. */
  static byte[] parseIp(String text) {
    if (!Syntax.IP.matcher(text).matches()) {
      throw new IllegalArgumentException("'" + text + "' is not an IP address");
    }
    return InetAddress.ofLiteral(text).getAddress();
  }

  /** Returns the raw bytes. The array is shared, so callers must not modify it. */
  public byte[] ip() {
    return ip;
  }

  public int port() {
    return port;
  }

  public Address withPort(int newPort) {
    return of(ip, newPort);
  }

  /** Returns the IP address with port 0. Both forms of an IPv4 address give the same result. */
  public Address host() {
    return of(unmappedIp(ip), 0);
  }

  /**
   * Returns whether packets can be sent to this address, which requires 4 or 16 bytes and a port.
   */
  public boolean isDialable() {
    return (ip.length == 4 || ip.length == 16) && port != 0;
  }

  /** Returns whether both addresses are the same endpoint, treating both IPv4 forms as equal. */
  public boolean isSameEndpoint(Address other) {
    return unmapped().equals(other.unmapped());
  }

  /** Returns this address with a mapped IPv4 address converted to its 4-byte form. */
  public Address unmapped() {
    byte[] shortest = unmappedIp(ip);
    return shortest == ip ? this : of(shortest, port);
  }

  private static byte[] unmappedIp(byte[] ip) {
    boolean isMapped = ip.length == 16 && Arrays.equals(ip, 0, 12, MAPPED_PREFIX, 0, 12);
    return isMapped ? Arrays.copyOfRange(ip, 12, 16) : ip;
  }

  /**
   * Formats the IP address as Go does: dotted decimal for both forms of IPv4, and RFC 5952 for
   * IPv6.
   */
  public String ipText() {
    byte[] bytes = unmappedIp(ip);
    if (bytes.length == 4) {
      return (bytes[0] & 0xff)
          + "."
          + (bytes[1] & 0xff)
          + "."
          + (bytes[2] & 0xff)
          + "."
          + (bytes[3] & 0xff);
    }
    return bytes.length == 16 ? ipv6Text(bytes) : "?" + HexFormat.of().formatHex(bytes);
  }

  private static String ipv6Text(byte[] ip) {
    var groups = new ArrayList<String>(8);
    int zeros = 0;
    int mostZeros = 0;
    int zerosEnd = 0;
    for (int i = 0; i < 16; i += 2) {
      int group = (ip[i] & 0xff) << 8 | ip[i + 1] & 0xff;
      groups.add(Integer.toHexString(group));
      zeros = group == 0 ? zeros + 1 : 0;
      if (zeros > mostZeros) {
        mostZeros = zeros;
        zerosEnd = groups.size();
      }
    }
    // RFC 5952: the first longest run of zero groups is shortened, unless it is a single group.
    if (mostZeros < 2) {
      return String.join(":", groups);
    }
    String head = String.join(":", groups.subList(0, zerosEnd - mostZeros));
    return head + "::" + String.join(":", groups.subList(zerosEnd, 8));
  }

  @Override
  public boolean equals(Object o) {
    return o instanceof Address other && port == other.port && Arrays.equals(ip, other.ip);
  }

  /**
   * Uses a large multiplier. Addresses in one network differ in only a few bits, so the usual
   * factor of 31 would cause many collisions.
   */
  @Override
  public int hashCode() {
    int hash = port;
    for (byte part : ip) {
      hash = hash * 0x9e3779b1 + part;
    }
    return hash;
  }

  /**
   * Compares the raw bytes. HashMap needs an ordering to stay fast if an attacker chooses addresses
   * with equal hash codes.
   */
  @Override
  public int compareTo(Address other) {
    int byIp = Arrays.compare(ip, other.ip);
    return byIp != 0 ? byIp : Integer.compare(port, other.port);
  }

  /** Returns text such as {@code 10.0.0.1:7946} or {@code [fd00::1]:7946}. */
  @Override
  public String toString() {
    String host = ipText();
    return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
  }
}
