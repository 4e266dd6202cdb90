package io.kserf.operator.agents;

import io.kserf.operator.agents.connection.WakeSignal;
import io.kserf.rpc.Backoff;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcKeys;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Polls which keys the members of a cluster hold, and executes key operations one at a time. A
 * dedicated thread does the network calls, so all methods return immediately. Thread-safe.
 */
public final class KeyringClient implements AutoCloseable {
  /** How often the members are polled. */
  public enum PollRate {
    /** Never, because the cluster has no keys. */
    OFF,
    /** Soon after a member joins or keys change, and then with exponential backoff. */
    SLOW,
    /** Every second, because a key change is waiting for the result. */
    FAST
  }

  /** Sends a request to one agent of each partition; a healthy cluster has one partition. */
  interface PartitionCalls {
    /**
     * @throws RpcException if an agent failed
     * @throws NoReachableAgentException if no agent answers
     */
    List<RpcKeys> each(Function<RpcClient, RpcKeys> work);
  }

  private static final Duration FAST_INTERVAL = Duration.ofSeconds(1);

  /** Members often join in quick succession, and agents learn of a join at different times. */
  private static final Duration MIN_SLOW_INTERVAL = Duration.ofSeconds(3);

  private static final Duration MAX_INTERVAL = Duration.ofMinutes(2);

  private final PartitionCalls partitionCalls;
  private final Runnable changed;
  private final Clock clock;
  private final WakeSignal wakeSignal = new WakeSignal();
  private final Backoff backoff =
      new Backoff(MIN_SLOW_INTERVAL, MAX_INTERVAL, new SplittableRandom());
  private final AtomicReference<@Nullable KeyOperation> nextOperation = new AtomicReference<>();
  private final Thread thread = RepeatedWork.thread("keyring", this::waitAndPoll);

  private volatile PollRate pollRate = PollRate.OFF;
  private volatile Instant lastJoin = Instant.MIN;
  private volatile KeyringObservation observation;

  /**
   * @param changed called when the observation has changed, and after each poll at rate {@code
   *     FAST}; must not block
   */
  KeyringClient(PartitionCalls partitionCalls, Runnable changed, Clock clock) {
    this.partitionCalls = partitionCalls;
    this.changed = changed;
    this.clock = clock;
    this.observation =
        KeyringObservation.unknown(clock.instant(), "the agents have not been polled yet");
  }

  void start() {
    thread.start();
  }

  public KeyringObservation observation() {
    return observation;
  }

  /**
   * @param lastJoin when a member last joined or came back, which triggers a poll
   */
  public void setPollRate(PollRate wanted, Instant lastJoin) {
    boolean wakeUp = wanted.compareTo(pollRate) > 0 || lastJoin.isAfter(this.lastJoin);
    pollRate = wanted;
    this.lastJoin = lastJoin;
    if (wakeUp) {
      wakeSignal.signal();
    }
  }

  /** Sets the operation to execute before the next poll, replacing any that has not started. */
  public void setNextOperation(Optional<KeyOperation> operation) {
    nextOperation.set(operation.orElse(null));
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  private void waitAndPoll() throws InterruptedException {
    var pause =
        switch (pollRate) {
          case FAST -> FAST_INTERVAL;
          case SLOW -> backoff.next();
          case OFF -> MAX_INTERVAL;
        };
    if (wakeSignal.await(pause)) {
      backoff.reset();
      if (pollRate == PollRate.SLOW && observation.keyUsage().isPresent()) {
        Thread.sleep(MIN_SLOW_INTERVAL);
      }
    }
    if (pollRate != PollRate.OFF) {
      poll();
    }
  }

  private void poll() {
    var previous = observation;
    if (nextOperation.getAndSet(null) instanceof KeyOperation operation) {
      attempt(
          operation::execute,
          result -> observation.withOutcome(new KeyringObservation.Outcome(operation, result)));
    }
    attempt(RpcClient::gatherKeys, observation::withKeyUsage);
    boolean isChanged = !observation.isSameAs(previous);
    if (isChanged) {
      backoff.reset();
    }
    if (isChanged || pollRate == PollRate.FAST) {
      changed.run();
    }
  }

  private void attempt(
      Function<RpcClient, RpcKeys> work, Function<KeyOperationResult, KeyringObservation> update) {
    // Rounded down to whole seconds, like all times that it is compared with.
    var at = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    try {
      observation = update.apply(KeyOperationResult.sum(at, partitionCalls.each(work)));
    } catch (RpcException | NoReachableAgentException e) {
      observation =
          KeyringObservation.unknown(
              at, Objects.requireNonNullElse(e.getMessage(), "no agent answers"));
    }
  }
}
