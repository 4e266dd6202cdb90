package io.kserf.swim;

import java.util.Arrays;

/**
 * A range of IP addresses in CIDR notation, such as {@code 10.0.0.0/8} or {@code fd00::/8}, or a
 * single address. The text may use any address in the range, as in the interface notation {@code
 * 10.1.1.5/24}.
 */
public final class Cidr {
  private final byte[] prefix;
  private final int bits;
  private final String text;

  private Cidr(byte[] prefix, int bits, String text) {
    this.prefix = prefix;
    this.bits = bits;
    this.text = text;
  }

  /**
   * @throws IllegalArgumentException if the text is not a valid range
   */
  public static Cidr parse(String text) {
    int slash = text.indexOf('/');
    try {
      byte[] ip = Address.parseIp(slash < 0 ? text : text.substring(0, slash));
      String bits = slash < 0 ? String.valueOf(8 * ip.length) : text.substring(slash + 1);
      if (!bits.matches("[0-9]{1,3}") || Integer.parseInt(bits) > 8 * ip.length) {
        throw new IllegalArgumentException("the prefix length is out of range");
      }
      return new Cidr(ip, Integer.parseInt(bits), text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'%s' is not a network (10.0.0.0/8, fd00::/8, or one IP address)".formatted(text), e);
    }
  }

  /** Returns whether the address is in this range, treating both IPv4 forms as equal. */
  public boolean contains(Address address) {
    byte[] ip = address.host().ip();
    if (ip.length != prefix.length) {
      return false;
    }
    int wholeBytes = bits / 8;
    int ignoredBits = 8 - bits % 8;
    return Arrays.equals(ip, 0, wholeBytes, prefix, 0, wholeBytes)
        && (ignoredBits == 8
            || (ip[wholeBytes] & 0xff) >> ignoredBits
                == (prefix[wholeBytes] & 0xff) >> ignoredBits);
  }

  /** Returns whether the other range lies completely within this range. */
  public boolean contains(Cidr other) {
    return other.bits >= bits && contains(other.address());
  }

  /** Returns the address part of the parsed text, with port 0. */
  public Address address() {
    return Address.of(prefix, 0);
  }

  /** Returns the number of leading bits that are fixed: up to 32 for IPv4, and 128 for IPv6. */
  public int prefixLength() {
    return bits;
  }

  /** Two ranges are equal if they were parsed from the same text. */
  @Override
  public boolean equals(Object other) {
    return other instanceof Cidr range && text.equals(range.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /** Returns the text that was parsed. */
  @Override
  public String toString() {
    return text;
  }
}
