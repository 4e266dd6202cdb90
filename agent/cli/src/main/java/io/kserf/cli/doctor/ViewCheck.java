package io.kserf.cli.doctor;

import io.kserf.serf.SerfException;
import io.kserf.spectator.SpectatorConfig;
import io.kserf.spectator.ViewCollector;
import io.kserf.spectator.ViewComparison;
import io.kserf.swim.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks whether all members of the peers' cluster answer, and see the same members. */
final class ViewCheck implements Check {
  private final SpectatorConfig config;

  ViewCheck(SpectatorConfig config) {
    this.config = config;
  }

  @Override
  public String subject() {
    return "whether the members agree";
  }

  /** Without a finding if no member answers: the checks of the peers tell why. */
  @Override
  public List<Finding> run() {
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
   * @param peers have their own checks, which tell why they are silent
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
                        "alive for others, but does not answer: " + reason,
                        "run kserf doctor -peer with its address"));
              }
            });
    return findings;
  }

  /** Where others see this member; empty if none does. */
  private static String address(ViewComparison comparison, String name) {
    return comparison.groups().stream()
        .flatMap(group -> Optional.ofNullable(group.alive().get(name)).stream())
        .findFirst()
        .map(Address::toString)
        .orElse("");
  }
}
