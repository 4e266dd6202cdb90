package io.kserf.cli.doctor;

import io.kserf.swim.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Checks whether the name of a peer has addresses. */
final class NameCheck implements Check {
  /** A name with more addresses is a service of many pods: it is enough to check a few. */
  static final int MAX_ADDRESSES = 4;

  private final String host;
  private final int port;
  private List<InetSocketAddress> addresses = List.of();

  NameCheck(String host, int port) {
    this.host = host;
    this.port = port;
  }

  @Override
  public String subject() {
    return "the addresses of " + host;
  }

  @Override
  public List<Finding> run() {
    String check = "name " + host;
    InetAddress[] all;
    try {
      all = InetAddress.getAllByName(host);
    } catch (UnknownHostException e) {
      return List.of(
          Finding.fail(
              check,
              "has no address",
              "is it spelled right, and does this host's resolver (/etc/resolv.conf, /etc/hosts) know it?"));
    }
    addresses =
        Arrays.stream(all)
            .limit(MAX_ADDRESSES)
            .map(address -> new InetSocketAddress(address, port))
            .toList();
    var findings = new ArrayList<Finding>();
    if (!isLiteral(all)) {
      findings.add(Finding.ok(check, "is " + texts(all)));
    }
    return findings;
  }

  private boolean isLiteral(InetAddress[] all) {
    return all.length == 1 && (host.indexOf(':') >= 0 || all[0].getHostAddress().equals(host));
  }

  private static String texts(InetAddress[] all) {
    String first =
        Arrays.stream(all)
            .limit(MAX_ADDRESSES)
            .map(address -> Address.of(address.getAddress(), 0).ipText())
            .collect(Collectors.joining(", "));
    return all.length <= MAX_ADDRESSES
        ? first
        : "%s and %d more, which are not checked".formatted(first, all.length - MAX_ADDRESSES);
  }

  /** After {@link #run}; empty if there is none. */
  List<InetSocketAddress> addresses() {
    return addresses;
  }
}
