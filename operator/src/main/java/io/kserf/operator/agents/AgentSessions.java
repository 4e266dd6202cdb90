package io.kserf.operator.agents;

import io.kserf.operator.agents.connection.AgentConnection;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the agent that gossips a message. Successive messages use one agent, so that their
 * Lamport times increase, and one connection, so that a burst needs one TLS handshake. Thread-safe.
 */
public final class AgentSessions {
  /** The number of agents that are tried concurrently when a message needs a connection. */
  private static final int CONCURRENT_ATTEMPTS = 3;

  /** The delay before another agent is tried in parallel. */
  private static final Duration HEAD_START = Duration.ofMillis(250);

  /** A repeat waits longer, because another agent would send it as a new event. */
  private static final Duration HEAD_START_OF_REPEAT = Duration.ofSeconds(1);

  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(2);

  private final Supplier<List<AgentConnection>> answering;
  private final Function<String, Optional<AgentConnection>> byName;
  private final AgentTimeouts timeouts;
  private final AtomicReference<@Nullable Idle> idle = new AtomicReference<>();
  private volatile String lastAgent = "";

  /** An agent that has not answered for one repeat, and for which further repeats do not wait. */
  private volatile String lostAgent = "";

  private record Idle(AgentConnection agent, RpcClient client) {}

  AgentSessions(
      Supplier<List<AgentConnection>> answering,
      Function<String, Optional<AgentConnection>> byName,
      AgentTimeouts timeouts) {
    this.answering = answering;
    this.byName = byName;
    this.timeouts = timeouts;
  }

  /**
   * The name of the agent that {@link #open} would try first.
   *
   * @throws NoReachableAgentException if no agent answers
   */
  public String preferredAgent(String previous) {
    return candidates(previous).getFirst().agent().name();
  }

  /** A new operator may not have reached the previous agent yet, so that agent need not answer. */
  private List<AgentConnection> candidates(String previous) {
    var agents = new LinkedHashSet<>(answering.get());
    if (agents.isEmpty()) {
      throw new NoReachableAgentException("no agent answers");
    }
    byName.apply(lastAgent).filter(agents::contains).ifPresent(agents::addFirst);
    if (!previous.equals(lostAgent)) {
      byName.apply(previous).ifPresent(agents::addFirst);
    }
    return List.copyOf(agents);
  }

  /**
   * Connects to an agent that answers; the caller closes the connection. If an agent is slow,
   * others are tried in parallel, and the first that answers is used. Waits for {@link
   * AgentTimeouts#connect} at most, however many agents hang.
   *
   * @param previous the agent that may have sent this message before, or an empty string
   * @throws NoReachableAgentException if none answers in that time
   */
  public AgentSession open(String previous) {
    var agents = candidates(previous);
    var untried = new ConcurrentLinkedQueue<>(agents);
    var failures = new AtomicInteger();
    var first = new CompletableFuture<AgentSession>();
    Runnable attempts =
        () -> {
          while (!first.isDone() && untried.poll() instanceof AgentConnection agent) {
            try {
              var client = connect(agent);
              var session =
                  new AgentSession(
                      agent.agent().name(), client, () -> keep(new Idle(agent, client)));
              if (!first.complete(session)) {
                client.close(); // Another agent was faster, or the deadline has passed.
              }
            } catch (RpcException e) {
              agent.check();
              if (failures.incrementAndGet() == agents.size()) {
                first.completeExceptionally(
                    new NoReachableAgentException(agent.agent().name() + ": " + e.getMessage()));
              }
            }
          }
        };
    boolean isRepeat = agents.getFirst().agent().name().equals(previous);
    for (int i = 0; i < CONCURRENT_ATTEMPTS; i++) {
      after((isRepeat ? HEAD_START_OF_REPEAT : HEAD_START).multipliedBy(i)).execute(attempts);
    }
    var deadline = timeouts.connect().toMillis();
    try {
      var session = first.orTimeout(deadline, TimeUnit.MILLISECONDS).join();
      lastAgent = session.agent();
      if (isRepeat && !session.agent().equals(previous)) {
        lostAgent = previous;
      } else if (session.agent().equals(lostAgent)) {
        lostAgent = "";
      }
      return session;
    } catch (CompletionException e) {
      throw e.getCause() instanceof NoReachableAgentException none
          ? none
          : new NoReachableAgentException("no agent answers within %d ms".formatted(deadline));
    }
  }

  /**
   * An idle connection is tested first, because a message to a hung agent would have an unknown
   * outcome.
   */
  private RpcClient connect(AgentConnection agent) {
    var unused = idle.get();
    if (unused != null && unused.agent().equals(agent) && idle.compareAndSet(unused, null)) {
      try {
        unused.client().lamportTime();
        return unused.client();
      } catch (RpcException _) {
        unused.client().close();
      }
    }
    return agent.newClient();
  }

  private void keep(Idle connection) {
    var replaced = idle.getAndSet(connection);
    if (replaced != null) {
      replaced.client().close();
    }
    after(IDLE_TIMEOUT)
        .execute(
            () -> {
              if (idle.compareAndSet(connection, null)) {
                connection.client().close();
              }
            });
  }

  private static Executor after(Duration delay) {
    return CompletableFuture.delayedExecutor(
        delay.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread);
  }
}
