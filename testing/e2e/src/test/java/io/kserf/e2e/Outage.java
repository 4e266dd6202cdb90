package io.kserf.e2e;

import java.util.Locale;

/**
 * A fault that, unlike a {@link NodeFault}, lasts until the workloads have moved to other nodes.
 */
enum Outage {
  OFF("the machine is off", "node kill FAILING"),
  OFF_WITH_OPERATOR(
      "the machine is off, and ran CloudNativePG's only operator", "node kill FAILING"),
  CUT_OFF("the machine is on, but cut off", "link FAILING down");

  final String description;

  /** The command of {@code testing/e2e/cluster} that starts the outage. */
  final String command;

  Outage(String description, String command) {
    this.description = description;
    this.command = command;
  }

  /** The name in options and result files. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
