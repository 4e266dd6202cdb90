package io.kserf.operator.agents;

import io.kserf.rpc.RpcException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Executes each command on its own thread, and waits before it repeats one, so that the last
 * attempt can take effect. Thread-safe; no method blocks.
 */
final class AgentCommandExecutor {
  /** Concurrent commands. A change for thousands of agents is carried out in batches. */
  static final int MAX_CONCURRENT = 64;

  private static final Duration REPEAT_AFTER_SUCCESS = Duration.ofSeconds(3);
  private static final Duration RETRY_AFTER_FAILURE = Duration.ofSeconds(15);

  private final Consumer<AgentCommand> sender;
  private final Runnable changed;
  private final LongSupplier nanoTime;
  private final Clock clock = Clock.systemUTC();
  private final Map<AgentCommand, Attempt> attempts = new HashMap<>(); // guarded by this

  /**
   * @param sender sends a command and waits for the response; throws {@link RpcException}
   * @param changed called when an attempt has ended
   */
  AgentCommandExecutor(Consumer<AgentCommand> sender, Runnable changed, LongSupplier nanoTime) {
    this.sender = sender;
    this.changed = changed;
    this.nanoTime = nanoTime;
  }

  private sealed interface Attempt {
    /**
     * @param previous the outcome of the previous attempt
     */
    record UnderWay(Optional<Ended> previous) implements Attempt {}

    record Ended(Optional<String> problem, long nextAttemptAt, Instant startedAt)
        implements Attempt {}
  }

  /** Sets the commands to execute now. Outcomes of all other commands are forgotten. */
  synchronized void submit(List<AgentCommand> commands) {
    var wanted = Set.copyOf(commands);
    attempts
        .entrySet()
        .removeIf(
            attempt ->
                attempt.getValue() instanceof Attempt.Ended && !wanted.contains(attempt.getKey()));
    long underWay = attempts.values().stream().filter(Attempt.UnderWay.class::isInstance).count();
    long now = nanoTime.getAsLong();
    commands.stream()
        .filter(command -> nextAttemptIn(command, now) <= 0)
        .sorted(Comparator.comparingLong(command -> nextAttemptIn(command, now)))
        .limit(Math.max(0, MAX_CONCURRENT - underWay))
        .forEach(this::start);
  }

  /** When the last attempt began, if it succeeded. */
  synchronized Optional<Instant> succeededAt(AgentCommand command) {
    return lastEnded(command)
        .filter(last -> last.problem().isEmpty())
        .map(Attempt.Ended::startedAt);
  }

  /** Why the last attempt failed; empty if it did not. */
  synchronized Optional<String> failure(AgentCommand command) {
    return lastEnded(command).flatMap(Attempt.Ended::problem);
  }

  private Optional<Attempt.Ended> lastEnded(AgentCommand command) {
    return switch (attempts.get(command)) {
      case null -> Optional.empty();
      case Attempt.UnderWay underWay -> underWay.previous();
      case Attempt.Ended ended -> Optional.of(ended);
    };
  }

  /** All commands that failed, a line each. */
  synchronized List<String> failures() {
    var problems = new ArrayList<String>();
    attempts.forEach(
        (command, attempt) -> {
          if (attempt instanceof Attempt.Ended ended) {
            ended
                .problem()
                .ifPresent(
                    problem ->
                        problems.add(
                            command.agent() + " cannot " + command.description() + ": " + problem));
          }
        });
    return problems.stream().sorted().toList();
  }

  /**
   * When the next attempt is due, relative to now. Commands that were never tried come first, then
   * those that wait longest: so a long list is executed to its end.
   */
  private long nextAttemptIn(AgentCommand command, long now) {
    return switch (attempts.get(command)) {
      case null -> Long.MIN_VALUE;
      case Attempt.UnderWay _ -> Long.MAX_VALUE;
      case Attempt.Ended ended -> ended.nextAttemptAt() - now;
    };
  }

  private void start(AgentCommand command) {
    attempts.put(command, new Attempt.UnderWay(lastEnded(command)));
    // Rounded down to whole seconds, like all times that it is compared with.
    var begun = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    Thread.ofVirtual()
        .name("agent-command-" + command.agent())
        .start(() -> finish(command, execute(command), begun));
  }

  private Optional<String> execute(AgentCommand command) {
    try {
      sender.accept(command);
      return Optional.empty();
    } catch (RpcException e) {
      return Optional.of(Optional.ofNullable(e.getMessage()).orElse("no answer"));
    } catch (RuntimeException e) {
      return Optional.of("internal error: " + e);
    }
  }

  private void finish(AgentCommand command, Optional<String> problem, Instant begun) {
    synchronized (this) {
      var pause = problem.isPresent() ? RETRY_AFTER_FAILURE : REPEAT_AFTER_SUCCESS;
      attempts.put(
          command, new Attempt.Ended(problem, nanoTime.getAsLong() + pause.toNanos(), begun));
    }
    changed.run();
  }
}
