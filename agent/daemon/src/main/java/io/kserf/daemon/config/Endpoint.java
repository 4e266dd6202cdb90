package io.kserf.daemon.config;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address in the form {@code host:port}, with IPv6 addresses in brackets.
 *
 * @param host the host without brackets; empty for all addresses
 */
public record Endpoint(String host, int port) {
  private static final int MAX_PORT = 65_535;
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?<host>[^:]*|\\[.*]):(?<port>[0-9]{1,9})");

  /**
   * @param setting the flag or key that contains {@code text}
   * @throws ConfigException if {@code text} is invalid; the message names the setting
   */
  public static Endpoint parse(String setting, String text) {
    Matcher parts = HOST_AND_PORT.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group("port")) > MAX_PORT) {
      throw new ConfigException(
          "%s '%s' is not host:port (write IPv6 as [fd00::1]:7373; the port must be from 0 to %d)"
              .formatted(setting, text, MAX_PORT));
    }
    return new Endpoint(
        withoutBrackets(parts.group("host")), Integer.parseInt(parts.group("port")));
  }

  /** Parses an address whose port is optional, such as the value of {@code -bind}. */
  public static Endpoint withDefaultPort(String setting, String text, int defaultPort) {
    return HOST_AND_PORT.matcher(text).matches()
        ? parse(setting, text)
        : new Endpoint(withoutBrackets(text), defaultPort);
  }

  /** Go accepts brackets around any host, but the JDK accepts them only around IPv6 addresses. */
  private static String withoutBrackets(String host) {
    return host.replaceFirst("^\\[(.*)]$", "$1");
  }

  /** Returns the address to bind, resolving a host name. */
  public InetSocketAddress resolve() throws UnknownHostException {
    return host.isEmpty()
        ? new InetSocketAddress(port)
        : new InetSocketAddress(InetAddress.getByName(host), port);
  }

  /**
   * Returns the address to connect to, resolving a host name. As in Serf, the wildcard address
   * becomes the loopback address.
   */
  public InetSocketAddress resolveToConnect() throws UnknownHostException {
    InetSocketAddress address = resolve();
    if (!address.getAddress().isAnyLocalAddress()) {
      return address;
    }
    boolean ipv6 = !host.isEmpty() && address.getAddress() instanceof Inet6Address;
    return new InetSocketAddress(InetAddress.getByName(ipv6 ? "::1" : "127.0.0.1"), port);
  }

  boolean isWildcard() {
    return resolvesTo(InetAddress::isAnyLocalAddress);
  }

  boolean isLoopback() {
    return resolvesTo(InetAddress::isLoopbackAddress);
  }

  private boolean resolvesTo(Predicate<InetAddress> kind) {
    try {
      return kind.test(resolve().getAddress());
    } catch (UnknownHostException e) {
      return false;
    }
  }

  @Override
  public String toString() {
    return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
  }
}
