package io.kserf.daemon.metrics;

import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.Telemetry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends each value to statsd over UDP or to statsite over TCP. Lines are batched for {@value
 * #FLUSH_MILLIS} ms or until a packet is full. Thread-safe and never blocks: up to {@value
 * #BACKLOG} lines are queued. Further lines are dropped and counted, as are all lines while the
 * server is unreachable.
 */
final class StatsSink implements Telemetry, AutoCloseable {
  static final int BACKLOG = 4096;
  static final int PACKET_BYTES = 1400;

  private static final long FLUSH_MILLIS = 100;
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  /** Connects to the server. */
  interface Dial {
    WritableByteChannel open() throws IOException;
  }

  /** Resolves the server's name, again for each attempt, because its address may change. */
  interface Address {
    InetSocketAddress resolve() throws IOException;
  }

  private final String server;
  private final Dial dial;
  private final MetricNames names;
  private final Log log;
  private final Duration retryInterval;
  private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(BACKLOG);
  private final AtomicLong dropped = new AtomicLong();
  private final Thread sender;
  private boolean failureLogged;

  /**
   * The number of flushes on the current channel. Over UDP, only the second flush detects a missing
   * server.
   */
  private int flushes;

  /** Starts the thread that sends. */
  StatsSink(String server, Dial dial, MetricNames names, Log log, Duration retryInterval) {
    this.server = server;
    this.dial = dial;
    this.names = names;
    this.log = log;
    this.retryInterval = retryInterval;
    sender = Thread.ofVirtual().name("kserf-" + server).start(this::run);
  }

  static StatsSink statsd(Address address, MetricNames names, Log log) {
    Dial dial = () -> DatagramChannel.open().connect(address.resolve());
    return new StatsSink("statsd", dial, names, log, RETRY_INTERVAL);
  }

  static StatsSink statsite(Address address, MetricNames names, Log log) {
    Dial dial = () -> SocketChannel.open(address.resolve());
    return new StatsSink("statsite", dial, names, log, RETRY_INTERVAL);
  }

  @Override
  public void count(String name, long by) {
    offer(names.plain(name), by, "c");
  }

  @Override
  public void sample(String name, double value) {
    offer(names.plain(name), value, "ms");
  }

  @Override
  public void gauge(String name, double value) {
    offer(names.gauge(name), value, "g");
  }

  @Override
  public void countNamed(String name, String part) {
    count(name, 1);
    count(name + "." + part, 1);
  }

  @Override
  public void sampleNamed(String name, String part, double value) {
    sample(name + "." + part, value);
  }

  /**
   * Queues {@code NAME:VALUE|KIND}. Separators in the name are replaced, so it cannot add fields.
   */
  private void offer(String name, double value, String kind) {
    String safeName = MetricNames.onOneLine(name).replace(':', '_').replace('|', '_');
    if (!lines.offer(safeName + ":" + decimal((float) value) + "|" + kind + "\n")) {
      dropped.incrementAndGet();
    }
  }

  /** go-metrics sends 32-bit floats with six decimal places. */
  private static String decimal(float value) {
    return Float.isFinite(value)
        ? new BigDecimal(value).setScale(6, RoundingMode.HALF_EVEN).toPlainString()
        : "0";
  }

  /** Values that were dropped and are not logged yet. */
  long dropped() {
    return dropped.get();
  }

  private void run() {
    try {
      while (true) {
        try (WritableByteChannel channel = dial.open()) {
          send(channel);
        } catch (UnsupportedAddressTypeException e) {
          logFailure("cannot assign requested address"); // IPv6 is disabled.
        } catch (PortUnreachableException e) {
          logFailure("connection refused");
        } catch (IOException e) {
          logFailure(String.valueOf(e.getMessage()));
        }
        dropFor(retryInterval);
      }
    } catch (InterruptedException e) {
      // The sink was closed.
    }
  }

  private void send(WritableByteChannel channel) throws IOException, InterruptedException {
    var packet = new ByteArrayOutputStream(PACKET_BYTES);
    flushes = 0;
    while (true) {
      String line = lines.take();
      long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FLUSH_MILLIS);
      while (line != null) {
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        if (packet.size() + bytes.length > PACKET_BYTES) {
          flush(packet, channel);
        }
        packet.writeBytes(bytes);
        line = lines.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      }
      flush(packet, channel);
    }
  }

  private void flush(ByteArrayOutputStream packet, WritableByteChannel channel) throws IOException {
    if (packet.size() == 0) {
      return;
    }
    ByteBuffer bytes = ByteBuffer.wrap(packet.toByteArray());
    while (bytes.hasRemaining()) {
      channel.write(bytes);
    }
    packet.reset();
    flushes++;
    if (flushes > 1) {
      logDropped();
    }
  }

  private void logDropped() {
    long lost = dropped.getAndSet(0);
    if (failureLogged || lost > 0) {
      failureLogged = false;
      log.log(
          Level.WARN,
          () ->
              "agent: Sending metrics to %s again; %d values were dropped".formatted(server, lost));
    }
  }

  private void logFailure(String reason) {
    if (!failureLogged) {
      failureLogged = true;
      String message =
          "agent: Error sending metrics to %s, dropping them until it is reachable: %s";
      log.log(Level.ERR, () -> message.formatted(server, reason));
    }
  }

  private void dropFor(Duration time) throws InterruptedException {
    long deadline = System.nanoTime() + time.toNanos();
    while (lines.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS) != null) {
      dropped.incrementAndGet();
    }
  }

  @Override
  public void close() {
    sender.interrupt();
  }
}
