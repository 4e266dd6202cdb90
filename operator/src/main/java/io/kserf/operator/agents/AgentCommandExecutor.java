package io.kserf.operator.agents;

import io.kserf.rpc.RpcException;
import io.kserf.swim.EncryptionMismatch;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes each command on its own thread. A command is repeated only after a pause, so that the
 * previous attempt can take effect. Thread-safe; no method blocks.
 */
public final class AgentCommandExecutor {
  /**
   * The maximum number of concurrent commands. A change for thousands of agents runs in batches.
   */
  static final int MAX_CONCURRENT = 64;

  private static final Duration REPEAT_AFTER_SUCCESS = Duration.ofSeconds(3);
  private static final Duration RETRY_AFTER_FAILURE = Duration.ofSeconds(15);

  private final Consumer<AgentCommand> sender;
  private final Runnable changed;
  private final LongSupplier nanoTime;

  private final Set<AgentCommand> running = new HashSet<>(); // guarded by this
  private final Map<AgentCommand, Attempt> lastAttempts = new HashMap<>(); // guarded by this

  /**
   * @param sender sends a command and waits for the response; throws {@link RpcException}
   * @param changed called when an attempt has ended
   */
  AgentCommandExecutor(Consumer<AgentCommand> sender, Runnable changed, LongSupplier nanoTime) {
    this.sender = sender;
    this.changed = changed;
    this.nanoTime = nanoTime;
  }

  /** A finished attempt. Its failure is null if it succeeded. */
  private record Attempt(Instant startedAt, @Nullable RuntimeException failure, long repeatAt) {}

  /** Sets the commands to execute now, and forgets the outcomes of all other commands. */
  public synchronized void submit(List<AgentCommand> commands) {
    lastAttempts.keySet().retainAll(Set.copyOf(commands));
    long now = nanoTime.getAsLong();
    commands.stream()
        .filter(command -> !running.contains(command) && dueIn(command, now) <= 0)
        .sorted(Comparator.comparingLong(command -> dueIn(command, now)))
        .limit(Math.max(0, MAX_CONCURRENT - running.size()))
        .forEach(this::start);
  }

  /** When the last attempt started, if it succeeded. */
  public synchronized Optional<Instant> succeededAt(AgentCommand command) {
    return Optional.ofNullable(lastAttempts.get(command))
        .filter(last -> last.failure() == null)
        .map(Attempt::startedAt);
  }

  /** The error of the last attempt, if it failed. */
  public synchronized Optional<RuntimeException> failure(AgentCommand command) {
    return Optional.ofNullable(lastAttempts.get(command)).map(Attempt::failure);
  }

  /** A command that an agent failed to execute. The message is one line that names the agent. */
  public record Failure(String agent, String message, EncryptionMismatch mismatch) {}

  /** The commands whose last attempt failed. */
  public synchronized List<Failure> failures() {
    return lastAttempts.keySet().stream()
        .flatMap(command -> failure(command).map(e -> describe(command, e)).stream())
        .sorted(Comparator.comparing(Failure::message))
        .toList();
  }

  private static Failure describe(AgentCommand command, RuntimeException failure) {
    var cause =
        failure instanceof RpcException ? failure.getMessage() : "internal error: " + failure;
    var message = "%s cannot %s: %s".formatted(command.agent(), command.description(), cause);
    return new Failure(command.agent(), message, EncryptionMismatch.of(message));
  }

  /**
   * The nanoseconds until the next attempt is due. Commands that were never tried sort first,
   * followed by those that have waited longest, so every command of a long list gets its turn.
   */
  private long dueIn(AgentCommand command, long now) {
    return lastAttempts.get(command) instanceof Attempt last
        ? last.repeatAt() - now
        : Long.MIN_VALUE;
  }

  private void start(AgentCommand command) {
    running.add(command);
    // Rounded down to whole seconds, like the times that it is compared with.
    var startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Thread.ofVirtual()
        .name("agent-command-" + command.agent())
        .start(() -> execute(command, startedAt));
  }

  private void execute(AgentCommand command, Instant startedAt) {
    RuntimeException failure = null;
    try {
      sender.accept(command);
    } catch (RuntimeException e) {
      failure = e;
    }
    var pause = failure == null ? REPEAT_AFTER_SUCCESS : RETRY_AFTER_FAILURE;
    synchronized (this) {
      running.remove(command);
      lastAttempts.put(
          command, new Attempt(startedAt, failure, nanoTime.getAsLong() + pause.toNanos()));
    }
    changed.run();
  }
}
