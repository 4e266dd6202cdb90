package io.kserf.cli.doctor;

import io.kserf.serf.SerfException;
import io.kserf.spectator.SpectatorConfig;
import io.kserf.spectator.ViewCollector;
import io.kserf.spectator.ViewComparison;
import io.kserf.swim.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that all members of the peers' cluster respond, and that they see the same members. */
record ViewCheck(SpectatorConfig config) {

  /** Reports nothing if no member responds, because the peer checks have already explained why. */
  List<Finding> run() {
    try {
      return findings(new ViewCollector(config).compare(), config.seeds());
    } catch (SerfException e) {
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  /**
   * @param peers are not reported if they do not respond, because their own checks explain why
   */
  static List<Finding> findings(ViewComparison comparison, List<String> peers) {
    var findings = new ArrayList<Finding>();
    String found = String.join("; ", comparison.lines());
    findings.add(
        comparison.isUnanimous()
            ? Finding.ok("views", found)
            : Finding.warn(
                "views",
                found,
                "run kserf doctor -peer HOST between members that do not see each other"));
    comparison
        .silent()
        .forEach(
            (name, reason) -> {
              if (!peers.contains(name) && !peers.contains(address(comparison, name))) {
                findings.add(
                    Finding.warn(
                        "member " + name,
                        "other members consider it alive, but it does not respond: " + reason,
                        "run kserf doctor -peer with its address"));
              }
            });
    return findings;
  }

  /** Returns the address at which other members see this one, or an empty string if none does. */
  private static String address(ViewComparison comparison, String name) {
    return comparison.groups().stream()
        .flatMap(group -> Optional.ofNullable(group.alive().get(name)).stream())
        .findFirst()
        .map(Address::toString)
        .orElse("");
  }
}
