package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import io.kserf.rpc.protocol.RpcMember;
import io.kserf.swim.Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Assesses an agent's health from its own statistics and member list. */
record AgentHealth(Map<String, Map<String, String>> stats, List<RpcMember> members) {
  /** Serf logs a warning for queues of this length. */
  private static final long DEEP_QUEUE = 128;

  private static final List<String> QUEUES = List.of("intent_queue", "event_queue", "query_queue");

  List<Finding> findings() {
    Finding rpc = ok("rpc", "the agent '%s' responds".formatted(name()));
    return List.of(rpc, health(), membership(), encryption(), queues());
  }

  private Finding health() {
    long score = statistic("health_score");
    return score == 0
        ? ok("health", "health score 0: no recent probe failed")
        : warn(
            "health",
            "health score %d of 7: some of this member's probes get no response".formatted(score),
            "check this host for CPU starvation and packet loss; kserf doctor -peer tests the path to other members");
  }

  private Finding membership() {
    String found =
        "%d alive, %d failed, %d left".formatted(count("alive"), count("failed"), count("left"));
    if (count("failed") > 0) {
      return warn(
          "members",
          found,
          "list them with kserf members -status failed, test the path with kserf doctor -peer HOST,"
              + " and use kserf force-leave for members that will not return");
    }
    return count("alive") > 1
        ? ok("members", found)
        : warn("members", "alone: " + found, "run kserf join, or start the agent with -retry-join");
  }

  private Finding encryption() {
    return stat("serf", "encrypted").equals("true")
        ? ok("encryption", "gossip is encrypted")
        : warn("encryption", "gossip is not encrypted", PeerKey.ENCRYPTION_REMEDY);
  }

  private Finding queues() {
    String found =
        "%d intents, %d events and %d queries are waiting to be gossiped"
            .formatted(QUEUES.stream().map(this::statistic).toArray());
    return QUEUES.stream().anyMatch(queue -> statistic(queue) >= DEEP_QUEUE)
        ? warn("queues", found, "gossip cannot keep up: send less, or raise -gossip-extra-bytes")
        : ok("queues", found);
  }

  Optional<Address> gossipAddress() {
    return members.stream()
        .filter(member -> member.name().equals(name()))
        .map(member -> Address.of(member.addr(), member.port()))
        .findFirst();
  }

  private String name() {
    return stat("agent", "name");
  }

  private long count(String status) {
    return members.stream().filter(member -> member.status().equals(status)).count();
  }

  /** Returns a number from the {@code serf} section, or 0 if it is missing or invalid. */
  long statistic(String name) {
    String text = stat("serf", name);
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  private String stat(String section, String name) {
    return stats.getOrDefault(section, Map.of()).getOrDefault(name, "");
  }
}
