package io.kserf.daemon.handler;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/**
 * Decides whether an address still belongs to the pod that the operator has named.
 *
 * <p>Kubernetes reuses the addresses of pods, and the agent must deliver while the operator is
 * down. An address cannot pass to another pod unless its port closes in between. So the agent
 * connects to the port once per second, and calls each period without a failed connection an
 * <i>epoch</i>. The operator confirms an epoch after it has read the pod from the API server during
 * that epoch. Events are delivered only in a confirmed epoch.
 *
 * <p>A takeover is missed only if the old pod stops and the new pod listens between two checks.
 * Thread-safe.
 */
final class PodAddress {
  static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** If the agent was paused for longer than this between two checks, the epoch is over. */
  static final Duration MAX_GAP = Duration.ofSeconds(3);

  private static final int CONNECT_TIMEOUT_MILLIS = 1000;

  private final InetSocketAddress address;
  private final LongSupplier nanoTime;

  // All guarded by this.
  private long epoch;
  private long confirmedEpoch;
  private long lastOpenAt;
  private String error = "";

  PodAddress(InetSocketAddress address, LongSupplier nanoTime) {
    this.address = address;
    this.nanoTime = nanoTime;
  }

  /** Connects to the port, and blocks for up to a second. */
  void check() {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(address, CONNECT_TIMEOUT_MILLIS);
      onOpen();
    } catch (IOException e) {
      onClosed(String.valueOf(e.getMessage()));
    }
  }

  private synchronized void onOpen() {
    if (epoch() == 0) {
      // A random epoch differs from those that the operator confirmed before a restart of the
      // agent.
      epoch = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }
    lastOpenAt = nanoTime.getAsLong();
    error = "";
  }

  private synchronized void onClosed(String why) {
    epoch = 0;
    error = why;
  }

  /** The current epoch; 0 if the port is not known to be open. */
  synchronized long epoch() {
    return nanoTime.getAsLong() - lastOpenAt > MAX_GAP.toNanos() ? 0 : epoch;
  }

  /** Has no effect unless {@code confirmed} is the current epoch. */
  synchronized void confirm(long confirmed) {
    if (confirmed == epoch()) {
      confirmedEpoch = confirmed;
    }
  }

  /** Whether the address is known to belong to the pod. */
  synchronized boolean isConfirmed() {
    return confirmedEpoch != 0 && confirmedEpoch == epoch();
  }

  /** Why the last check failed; empty if it did not. */
  synchronized String error() {
    return error;
  }
}
