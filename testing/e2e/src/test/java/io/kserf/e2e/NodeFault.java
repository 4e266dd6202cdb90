package io.kserf.e2e;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The rows of the scoreboard. Each step of a fault is a command of {@code testing/e2e/cluster}, or
 * a number of seconds to wait. FAILING and SECOND stand for the nodes that fail, and CLIENT for the
 * clients' node. The last wait is long enough to show harm that follows the node's return.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
enum NodeFault {
  POWER_CUT("power cut for 100 s", "node kill FAILING", "100", "node boot FAILING", "25"),
  SHUTDOWN("shutdown for 60 s", "node shutdown FAILING", "60", "node boot FAILING", "20"),
  LINK_3S("link down for 3 s", linkOutages(1, 3)),
  LINK_5S("link down for 5 s", linkOutages(1, 5)),
  LINK_10S("link down for 10 s", linkOutages(1, 10)),
  LINK_20S("link down for 20 s", linkOutages(1, 20)),
  FLAPPING("link down for 5 s, three times", linkOutages(3, 5)),
  PAUSE("machine paused for 15 s", "interrupt FAILING pause 15", "20"),
  TWO_NODES(
      "two nodes cut off for 95 s",
      "link FAILING down",
      "link SECOND down",
      "95",
      "link SECOND up",
      "2",
      "link FAILING up",
      "20"),
  DRAIN(
      "drain and reboot",
      "kubectl drain FAILING --ignore-daemonsets --delete-emptydir-data --timeout=3m",
      "node shutdown FAILING",
      "15",
      "node boot FAILING",
      "15",
      "kubectl uncordon FAILING",
      "5"),
  NO_FORWARDING("nothing is forwarded to pods", grayFailure("no-forwarding", 20)),
  CUT_FROM_CLIENT("cut off from the clients' node", grayFailure("cut-from CLIENT", 20)),
  PACKET_LOSS("40% packet loss", grayFailure("packet-loss", 20)),
  NO_NEW_CONNECTIONS("no new connections", grayFailure("no-new-connections", 20)),
  ONLY_API_SERVER("reaches only the API server", grayFailure("only-api-server", 20)),
  HUNG_KUBELET("kubelet and runtime hang", grayFailure("hung-kubelet", 60));

  final String description;
  private final List<String> steps;

  NodeFault(String description, String... steps) {
    this.description = description;
    this.steps = List.of(steps);
  }

  private static String[] linkOutages(int times, int seconds) {
    var outage = "interrupt FAILING link %d;10;".formatted(seconds);
    return (outage.repeat(times) + "10").split(";", -1);
  }

  private static String[] grayFailure(String kind, int defaultSeconds) {
    var seconds = Integer.getInteger("faults.gray-seconds", defaultSeconds).toString();
    return new String[] {"degrade FAILING " + kind, seconds, "degrade FAILING none", "10"};
  }

  /** The name in options and result files. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Runs the steps, and returns after the last one. */
  void inject(Cluster cluster, Drill.Nodes nodes) throws InterruptedException {
    for (var step : steps) {
      if (step.matches("\\d+")) {
        Thread.sleep(Duration.ofSeconds(Long.parseLong(step)));
      } else {
        cluster.command(nodes.fillIn(step).split(" ", -1));
      }
    }
  }
}
