package io.kserf.cli.doctor;

import io.kserf.swim.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Checks that the name of a peer resolves. */
final class NameCheck {
  /**
   * A name with more addresses is typically a Service with many pods, so checking a few is enough.
   */
  private static final int MAX_ADDRESSES = 4;

  private NameCheck() {}

  /** Returns the addresses to check next. */
  static List<InetAddress> resolve(String host, Consumer<Finding> report) {
    try {
      List<InetAddress> all = List.of(InetAddress.getAllByName(host));
      List<InetAddress> checked = all.subList(0, Math.min(all.size(), MAX_ADDRESSES));
      String found =
          checked.stream()
              .map(ip -> Address.of(ip.getAddress(), 0).ipText())
              .collect(Collectors.joining(", "));
      if (all.size() > MAX_ADDRESSES) {
        found += " and %d more, which are not checked".formatted(all.size() - MAX_ADDRESSES);
      }
      if (!host.contains(":") && !found.equals(host)) {
        report.accept(Finding.ok("name " + host, "resolves to " + found));
      }
      return checked;
    } catch (UnknownHostException e) {
      String remedy = "check the spelling, and this host's resolver (/etc/resolv.conf, /etc/hosts)";
      report.accept(Finding.fail("name " + host, "has no address", remedy));
      return List.of();
    }
  }
}
