package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import java.util.ArrayList;
import java.util.List;

/** Checks an agent's health by its own statistics. */
final class AgentHealth {
  /** Serf itself warns of queues from this length on. */
  static final long DEEP_QUEUE = 128;

  private static final List<String> QUEUES = List.of("intent_queue", "event_queue", "query_queue");

  private AgentHealth() {}

  static List<Finding> of(LocalAgentView agent) {
    var findings = new ArrayList<Finding>();
    findings.add(health(agent));
    findings.add(members(agent));
    findings.add(
        agent.isEncrypted()
            ? ok("encryption", "gossip is encrypted")
            : warn(
                "encryption",
                "gossip is not encrypted",
                "any host that reaches the port can join and read: give every member a key (kserf keygen)"));
    findings.add(queues(agent));
    return findings;
  }

  private static Finding health(LocalAgentView agent) {
    long score = agent.statistic("health_score");
    return score == 0
        ? ok("health", "health score 0: no probe failed of late")
        : warn(
            "health",
            "health score %d of 7: this member misses answers to its probes".formatted(score),
            "is this host short of CPU time, or its network lossy? kserf doctor -peer tests the way to others");
  }

  private static Finding members(LocalAgentView agent) {
    String found =
        "%d alive, %d failed, %d left"
            .formatted(agent.count("alive"), agent.count("failed"), agent.count("left"));
    if (agent.count("failed") > 0) {
      return warn(
          "members",
          found,
          "kserf members -status failed names them, kserf doctor -peer HOST tests the way;"
              + " kserf force-leave those that are gone for good");
    }
    return agent.count("alive") > 1
        ? ok("members", found)
        : warn("members", "alone: " + found, "kserf join a member, or start with -retry-join");
  }

  private static Finding queues(LocalAgentView agent) {
    String found =
        "%d intents, %d events, %d queries wait to be gossiped"
            .formatted(QUEUES.stream().map(agent::statistic).toArray());
    return QUEUES.stream().anyMatch(queue -> agent.statistic(queue) >= DEEP_QUEUE)
        ? warn(
            "queues",
            found,
            "more is sent than gossip carries: send less, or allow more by -gossip-extra-bytes")
        : ok("queues", found);
  }
}
