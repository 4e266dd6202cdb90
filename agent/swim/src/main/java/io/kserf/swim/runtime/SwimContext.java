package io.kserf.swim.runtime;

import io.kserf.swim.Address;
import io.kserf.swim.FailureDetection;
import io.kserf.swim.Log;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Telemetry;
import io.kserf.swim.Timing;
import io.kserf.swim.table.Identities;
import io.kserf.swim.wire.Message;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Settings and services that all parts of the instance use.
 *
 * @param timers the shell's, behind the instance's own scope
 * @param random for choices of the protocol, not for secrets
 */
public record SwimContext(
    SwimConfig config,
    Network network,
    TimerScope timers,
    Delegate delegate,
    Log log,
    Telemetry telemetry,
    InputErrors errors,
    ErrorBoundary errorBoundary,
    Identities identities,
    RandomGenerator random) {

  public Timing timing() {
    return config.timing();
  }

  public FailureDetection detection() {
    return config.detection();
  }

  public boolean isSelf(String name) {
    return config.name().equals(name);
  }

  /** A port as received: 0 stands for the port that all members bind. */
  public int portOrDefault(int port) {
    return port == 0 ? config.advertise().port() : port;
  }

  /** A ping of the member that is expected to have this name. */
  public Message.Ping pingMessage(long seqNo, String target) {
    Address source = config.advertise();
    return new Message.Ping(seqNo, target, source.ip(), source.port(), config.name());
  }

  public void log(Log.Level level, Supplier<String> message) {
    log.log(level, message);
  }

  /** Adds the time since {@code startNanos} to a distribution in milliseconds. */
  public void sampleSince(String name, long startNanos) {
    telemetry.sample(name, (timers.nowNanos() - startNanos) / 1e6);
  }
}
