package io.kserf.daemon.http;

import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.rpc.RpcServer;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Gives health checks and metrics access to the agent once it has started. */
@Singleton
public class CurrentAgent {
  private volatile Optional<Running> running = Optional.empty();

  record Running(Agent agent, RpcServer rpc) {}

  void set(Agent agent, RpcServer rpc) {
    running = Optional.of(new Running(agent, rpc));
  }

  Optional<Running> running() {
    return running;
  }
}
