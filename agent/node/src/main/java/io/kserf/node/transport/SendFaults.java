package io.kserf.node.transport;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SocketError;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs that this host itself cannot send, which would otherwise look like a failure of all others.
 * Each fault is logged when it begins and when it is over, at most once a minute, and once an hour
 * while it lasts. Used on the event loop only.
 */
final class SendFaults {
  private static final long MIN_LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * The end of a fault is noticed only when a packet to its address is sent. If its member has been
   * reaped meanwhile, that never happens, and the next fault must still be logged.
   */
  private static final long REPEAT_LOG_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

  private final Log log;
  private final LongSupplier nanoTime;

  /** By the system's error text; there are few. */
  private final Map<String, Fault> faults = new HashMap<>();

  /** The fault is over when a packet to this address can be sent. */
  private record Fault(Address to, long loggedAtNanos, boolean isOver) {}

  SendFaults(Log log, LongSupplier nanoTime) {
    this.log = log;
    this.nanoTime = nanoTime;
  }

  /** Returns advice if the cause of this error is the local host, and null otherwise. */
  static @Nullable String localAdvice(SocketError error) {
    return switch (error) {
      case NETWORK_UNREACHABLE ->
          "this host has no route there: is its interface up, and does it have a default route?";
      case NOT_PERMITTED ->
          "a firewall on this host forbids it: allow serf's port, UDP and TCP, in its output rules";
      case PERMISSION_DENIED ->
          "a route of this host prohibits it: see `ip route`, and the firewall's output rules";
      case INVALID_ARGUMENT ->
          "the address that this agent is bound to cannot reach others, as 127.0.0.1, or is no"
              + " longer this host's: see -bind and `ip route`";
      case ADDRESS_NOT_AVAILABLE ->
          "this host has no address of that family, or no free port left: see -bind and `ip addr`";
      case FAMILY_NOT_SUPPORTED ->
          "this agent and the remote one have addresses of different IP versions: see -bind";
      case MESSAGE_TOO_LONG -> "UDP carries 65,507 bytes: lower the size limits of queries";
      case NO_BUFFER_SPACE -> "this host's network interface cannot keep up";
      case TOO_MANY_OPEN_FILES -> "raise this process's limit of open files, `ulimit -n`";
      default -> null;
    };
  }

  /** Records that the kernel refused to send a packet or to open a connection. */
  void failed(Address to, String reason, String advice) {
    Fault lastFault = faults.get(reason);
    long now = nanoTime.getAsLong();
    if (lastFault != null
        && now - lastFault.loggedAtNanos
            < (lastFault.isOver ? MIN_LOG_INTERVAL_NANOS : REPEAT_LOG_INTERVAL_NANOS)) {
      return;
    }
    faults.put(reason, new Fault(to, now, false));
    log.log(
        Level.WARN,
        () -> "kserf: this host cannot send to %s: %s (%s)".formatted(to, reason, advice));
  }

  /** The system has accepted a packet for this address, or has connected to it. */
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
