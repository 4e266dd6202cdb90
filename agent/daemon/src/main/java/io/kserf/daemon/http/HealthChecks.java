package io.kserf.daemon.http;

import io.kserf.daemon.agent.JoinState;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;

/** The agent's liveness, readiness and startup checks. */
@Singleton
class HealthChecks {
  /** Long enough for an event loop that waits for CPU, and shorter than the probe's timeout. */
  private static final Duration EVENT_LOOP_TIMEOUT = Duration.ofSeconds(8);

  private final CurrentAgent currentAgent;

  HealthChecks(CurrentAgent currentAgent) {
    this.currentAgent = currentAgent;
  }

  /**
   * The agent is live while the member's event loop responds. An agent that is still starting is
   * also live, so that it is not restarted.
   */
  @Produces
  @Liveness
  HealthCheck liveness() {
    return () -> HealthCheckResponse.named("event loop").status(!is(HealthChecks::stuck)).build();
  }

  /**
   * The agent is ready when it serves RPC, is not leaving, and has found its cluster as {@link
   * JoinState} defines it. Later changes in the cluster do not affect readiness.
   */
  @Produces
  @Readiness
  HealthCheck readiness() {
    return () -> {
      boolean alive = is(running -> running.agent().isAlive());
      boolean joined = alive && is(running -> running.agent().hasJoined());
      boolean serving = is(running -> running.rpc().isListening());
      return HealthCheckResponse.named("serf")
          .status(joined && serving)
          .withData("alive", alive)
          .withData("cluster", joined)
          .withData("rpc", serving)
          .build();
    };
  }

  /** The agent has started when it serves RPC and its first join has succeeded or failed. */
  @Produces
  @Startup
  HealthCheck startup() {
    return () -> {
      boolean serving = is(running -> running.rpc().isListening());
      boolean joinAttempted = is(running -> running.agent().joinState().isFirstAttemptDone());
      return HealthCheckResponse.named("start")
          .status(serving && joinAttempted)
          .withData("rpc", serving)
          .withData("join", joinAttempted)
          .build();
    };
  }

  /** Every condition is false until the agent runs. */
  private boolean is(Predicate<CurrentAgent.Running> condition) {
    return currentAgent.running().filter(condition).isPresent();
  }

  private static boolean stuck(CurrentAgent.Running running) {
    return CompletableFuture.runAsync(running.agent()::isAlive, Thread::startVirtualThread)
        .orTimeout(EVENT_LOOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .handle((_, failure) -> failure != null)
        .join();
  }
}
