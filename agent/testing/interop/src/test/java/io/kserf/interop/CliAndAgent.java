package io.kserf.interop;

/** The combinations of one program's command line with one program's agent. */
enum CliAndAgent {
  THEIR_COMMANDS_ON_OUR_AGENT(Binary.KSERF, Binary.SERF),
  OUR_COMMANDS_ON_THEIR_AGENT(Binary.SERF, Binary.KSERF);

  private final Binary agent;
  private final Binary cli;

  CliAndAgent(Binary agent, Binary cli) {
    this.agent = agent;
    this.cli = cli;
  }

  AgentPeer agent(MixedCluster cluster) {
    return cluster.agent("web1", agent, cli);
  }
}
