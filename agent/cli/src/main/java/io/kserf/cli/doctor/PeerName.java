package io.kserf.cli.doctor;

/**
 * A peer in the form {@code HOST[:PORT]}. An IPv6 address needs brackets if a port follows.
 *
 * @param host a name or an IP address, without brackets
 */
record PeerName(String host, int port) {
  static final int DEFAULT_PORT = 7946;
  private static final int MAX_PORT = 65_535;

  /**
   * @throws IllegalArgumentException if the text is not a valid peer
   */
  static PeerName parse(String text) {
    int bracket = text.startsWith("[") ? text.indexOf(']') : -1;
    int colon = text.indexOf(':', Math.max(bracket, 0));
    boolean bare = colon < 0 || bracket < 0 && colon != text.lastIndexOf(':');
    String host = bare ? text : text.substring(0, colon);
    if (bracket > 0) {
      host = host.substring(1, bracket);
    }
    int port = bare ? DEFAULT_PORT : port(text.substring(colon + 1));
    if (host.isBlank() || port < 1 || port > MAX_PORT) {
      throw new IllegalArgumentException(
          "it must be HOST[:PORT], IPv6 with a port as [fd00::1]:7946");
    }
    return new PeerName(host, port);
  }

  /** Returns the form that {@link #parse} accepts. */
  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  private static int port(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      return -1;
    }
  }
}
