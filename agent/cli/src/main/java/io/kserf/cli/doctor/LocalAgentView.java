package io.kserf.cli.doctor;

import io.kserf.rpc.protocol.RpcMember;
import io.kserf.swim.Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An agent's statistics, and its list of members. */
record LocalAgentView(Map<String, Map<String, String>> stats, List<RpcMember> members) {
  private static final String SERF = "serf";

  String name() {
    return stats.getOrDefault("agent", Map.of()).getOrDefault("name", "");
  }

  /** The agent's gossip address. */
  Optional<Address> gossipAddress() {
    return members.stream()
        .filter(member -> member.name().equals(name()))
        .map(member -> Address.of(member.addr(), member.port()))
        .findFirst();
  }

  long count(String status) {
    return members.stream().filter(member -> member.status().equals(status)).count();
  }

  boolean isEncrypted() {
    return stats.getOrDefault(SERF, Map.of()).getOrDefault("encrypted", "").equals("true");
  }

  /** A number of the section {@code serf}; 0 if the agent does not report it. */
  long statistic(String name) {
    try {
      return Long.parseLong(stats.getOrDefault(SERF, Map.of()).getOrDefault(name, "0"));
    } catch (NumberFormatException e) {
      return 0;
    }
  }
}
