package io.kserf.cli.doctor;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks whether this host's agent answers by RPC, and whether it is healthy. */
final class AgentCheck implements Check {
  private static final String CHECK = "rpc";

  private final Supplier<RpcClient> connection;
  private Optional<LocalAgentView> view = Optional.empty();
  private boolean answered;

  /**
   * @param connection fails with an {@link RpcException}
   */
  AgentCheck(Supplier<RpcClient> connection) {
    this.connection = connection;
  }

  @Override
  public String subject() {
    return "the agent's RPC";
  }

  @Override
  public List<Finding> run() {
    LocalAgentView agent;
    try (RpcClient client = connection.get()) {
      agent = new LocalAgentView(client.stats(), client.members());
      answered = true;
    } catch (RpcException e) {
      answered = e.refused();
      return List.of(Finding.fail(CHECK, e.reason(), remedy(e)));
    }
    view = Optional.of(agent);
    var findings = new ArrayList<Finding>();
    findings.add(Finding.ok(CHECK, "the agent of '%s' answers".formatted(agent.name())));
    findings.addAll(AgentHealth.of(agent));
    return findings;
  }

  private static String remedy(RpcException e) {
    if (!e.advice().isEmpty()) {
      return e.advice();
    }
    return e.refused()
        ? "give the agent's token by -rpc-auth or SERF_RPC_AUTH; it is rpc_auth in its configuration"
        : "is -rpc-addr the agent's, and does it run?";
  }

  /** After {@link #run}; whether an agent has answered, even if it refused the request. */
  boolean answered() {
    return answered;
  }

  /** After {@link #run}; empty if the agent has returned nothing. */
  Optional<LocalAgentView> view() {
    return view;
  }
}
