package io.kserf.node.transport;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SocketError;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Logs when this host cannot send, which would otherwise look as if all other members had failed.
 * The start and end of each fault are logged at most once per minute, and a lasting fault once per
 * hour. This class may only be used on the event loop.
 */
final class SendFaults {
  private static final long MIN_LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * The end of a fault is only noticed when a packet is sent to the same address. That never
   * happens if the member has been reaped, but the next fault must still be logged.
   */
  private static final long REPEAT_LOG_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

  private static final Map<SocketError, String> LOCAL_ADVICE =
      Map.of(
          SocketError.NETWORK_UNREACHABLE,
              "check that this host's interface is up and that it has a default route",
          SocketError.NOT_PERMITTED,
              "a firewall on this host blocks it: allow the gossip port for outgoing UDP and TCP",
          SocketError.PERMISSION_DENIED,
              "a route on this host prohibits it: check `ip route` and the outgoing firewall rules",
          SocketError.INVALID_ARGUMENT,
              "the bind address is a loopback address or is no longer assigned: check -bind",
          SocketError.ADDRESS_NOT_AVAILABLE,
              "this host has no address of that IP version, or no free port: check `ip addr`",
          SocketError.FAMILY_NOT_SUPPORTED, "the two agents use different IP versions: check -bind",
          SocketError.MESSAGE_TOO_LONG,
              "a UDP packet holds at most 65,507 bytes: lower the query size limits",
          SocketError.NO_BUFFER_SPACE, "this host's network interface cannot keep up",
          SocketError.TOO_MANY_OPEN_FILES,
              "raise this process's limit on open files with `ulimit -n`");

  private final Log log;
  private final LongSupplier nanoTime;

  /** Keyed by the operating system's error text, of which there are only a few. */
  private final Map<String, Fault> faults = new HashMap<>();

  /** A fault is over once a packet can be sent to its address. */
  private record Fault(Address to, long loggedAtNanos, boolean isOver) {}

  SendFaults(Log log, LongSupplier nanoTime) {
    this.log = log;
    this.nanoTime = nanoTime;
  }

  /** Returns advice if the error is caused by the local host. */
  static Optional<String> localAdvice(SocketError error) {
    return Optional.ofNullable(LOCAL_ADVICE.get(error));
  }

  /** Records that the kernel refused to send a packet or to open a connection. */
  void failed(Address to, Throwable failure) {
    String reason = SocketError.text(failure);
    Fault lastFault = faults.get(reason);
    long now = nanoTime.getAsLong();
    if (lastFault != null
        && now - lastFault.loggedAtNanos
            < (lastFault.isOver ? MIN_LOG_INTERVAL_NANOS : REPEAT_LOG_INTERVAL_NANOS)) {
      return;
    }
    faults.put(reason, new Fault(to, now, false));
    String advice =
        localAdvice(SocketError.of(failure)).orElse("check this host's routes and firewall");
    log.log(
        Level.WARN,
        () -> "kserf: this host cannot send to %s: %s (%s)".formatted(to, reason, advice));
  }

  /** Records that the kernel has accepted a packet for this address, or has connected to it. */
  void sent(Address to) {
    if (faults.isEmpty()) {
      return;
    }
    faults.replaceAll(
        (reason, fault) -> {
          if (fault.isOver || !fault.to.equals(to)) {
            return fault;
          }
          log.log(
              Level.INFO,
              () -> "kserf: this host can send to %s again (was: %s)".formatted(to, reason));
          return new Fault(to, fault.loggedAtNanos, true);
        });
  }
}
