package io.kserf.node.address;

import io.kserf.serf.SerfException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * A parsed {@code host[:port]}, not yet resolved. An IPv6 address needs brackets if a port follows;
 * otherwise they are optional.
 *
 * @param host a name or an IP literal without brackets
 * @param port 0 to 65535
 */
public record HostPort(String host, int port) {
  /** The default gossip port of Serf. */
  public static final int DEFAULT_PORT = 7946;

  private static final int MAX_PORT = 65_535;

  /** Parses the value of the setting {@code key}, which error messages name. */
  public static HostPort parse(String key, String text, int defaultPort) {
    int bracket = text.indexOf(']');
    if (text.startsWith("[") && bracket > 1) {
      String colonAndPort = text.substring(bracket + 1);
      return of(key, text, text.substring(1, bracket), colonAndPort, defaultPort);
    }
    int colon = text.indexOf(':');
    if (colon < 0 || colon != text.lastIndexOf(':')) {
      return of(key, text, text, "", defaultPort);
    }
    return of(key, text, text.substring(0, colon), text.substring(colon), defaultPort);
  }

  /** Parses an address whose port defaults to {@link #DEFAULT_PORT}; empty if it is malformed. */
  public static Optional<HostPort> tryParse(String text) {
    try {
      return Optional.of(parse("", text, DEFAULT_PORT));
    } catch (SerfException e) {
      return Optional.empty();
    }
  }

  private static HostPort of(
      String key, String text, String host, String colonAndPort, int defaultPort) {
    if (host.isEmpty() || host.chars().anyMatch(c -> c <= ' ' || c == '[' || c == ']')) {
      throw malformed(key, text, "the host is missing or invalid");
    }
    if (colonAndPort.isEmpty()) {
      return new HostPort(host, defaultPort);
    }
    try {
      int port = colonAndPort.startsWith(":") ? Integer.parseInt(colonAndPort.substring(1)) : -1;
      if (port >= 0 && port <= MAX_PORT) {
        return new HostPort(host, port);
      }
    } catch (NumberFormatException e) {
      // Reported below, together with the user's input.
    }
    throw malformed(key, text, "the port is a number from 0 to " + MAX_PORT);
  }

  private static SerfException malformed(String key, String text, String why) {
    return new SerfException(
        "%s '%s' is not host:port (%s; IPv6 as [fd00::1]:7946)".formatted(key, text, why));
  }

  /**
   * Resolves the host, which may block.
   *
   * @param key the name of the setting, for the error message
   * @param expected describes a valid value, for the error message
   */
  public InetAddress resolve(String key, String expected) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new SerfException("%s '%s': no such host (use %s)".formatted(key, this, expected), e);
    }
  }

  /** Returns the format that {@link #parse} reads. */
  @Override
  public String toString() {
    return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
  }
}
