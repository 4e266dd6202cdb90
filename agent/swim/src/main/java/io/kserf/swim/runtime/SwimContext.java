package io.kserf.swim.runtime;

import io.kserf.swim.Address;
import io.kserf.swim.FailureDetection;
import io.kserf.swim.Log;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Telemetry;
import io.kserf.swim.Timing;
import io.kserf.swim.table.Identities;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.table.PeerSelector;
import io.kserf.swim.wire.Message;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The settings, services and member table that all parts of an instance share.
 *
 * @param timers the shell's timers, scoped to this instance
 * @param random the source for protocol choices, which must not be used for secrets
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
    MemberTable table,
    PeerSelector peers,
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

  /**
   * Replaces a received port of 0 with this member's port, which all members are assumed to use.
   */
  public int portOrDefault(int port) {
    return port == 0 ? config.advertise().port() : port;
  }

  /** Creates a ping for the member with the given name. */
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
