package io.kserf.daemon.metrics;

import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SocketError;
import io.kserf.swim.Telemetry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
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
import org.jspecify.annotations.Nullable;

/**
 * Sends each value to a server: to statsd in packets, to statsite in a stream. Collects lines for
 * {@value #FLUSH_MILLIS} ms or until a packet is full; without lines, it is idle. Called from any
 * thread and never blocks: at most {@value #BACKLOG} lines wait for the server. The rest is dropped
 * and counted, as are all lines while the server cannot be reached.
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
  private final StatsLine format;
  private final Log log;
  private final Duration retryInterval;
  private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(BACKLOG);
  private final AtomicLong dropped = new AtomicLong();
  private final Thread sender;
  private boolean failureLogged;

  /**
   * Flushes of the current channel: over UDP only the second one detects that no server listens.
   */
  private int flushes;

  private StatsSink(String server, Dial dial, MetricNames names, Log log, Duration retryInterval) {
    this.server = server;
    this.dial = dial;
    this.format = new StatsLine(names);
    this.log = log;
    this.retryInterval = retryInterval;
    sender = Thread.ofVirtual().name("kserf-" + server).unstarted(this::run);
  }

  static StatsSink statsd(Address address, MetricNames names, Log log) {
    return start("statsd", () -> DatagramChannel.open().connect(address.resolve()), names, log);
  }

  static StatsSink statsite(Address address, MetricNames names, Log log) {
    return start("statsite", () -> SocketChannel.open(address.resolve()), names, log);
  }

  private static StatsSink start(String server, Dial dial, MetricNames names, Log log) {
    return start(server, dial, names, log, RETRY_INTERVAL);
  }

  static StatsSink start(
      String server, Dial dial, MetricNames names, Log log, Duration retryInterval) {
    var sink = new StatsSink(server, dial, names, log, retryInterval);
    sink.sender.start();
    return sink;
  }

  @Override
  public void count(String name, long by) {
    offer(format.counter(name, by));
  }

  @Override
  public void sample(String name, double value) {
    offer(format.sample(name, value));
  }

  @Override
  public void gauge(String name, double value) {
    offer(format.gauge(name, value));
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

  private void offer(String line) {
    if (!lines.offer(line)) {
      dropped.incrementAndGet();
    }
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
          logFailure(new IOException("cannot assign requested address", e)); // Without IPv6.
        } catch (IOException e) {
          logFailure(e);
        }
        dropFor(retryInterval);
      }
    } catch (InterruptedException e) {
      // The agent ends.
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
          () -> "agent: Metrics go to %s again; %d numbers were dropped".formatted(server, lost));
    }
  }

  private void logFailure(IOException e) {
    if (!failureLogged) {
      failureLogged = true;
      log.log(
          Level.ERR,
          () ->
              "agent: Error sending metrics to %s, which are dropped until it can be reached: %s"
                  .formatted(server, SocketError.text(e)));
    }
  }

  private void dropFor(Duration time) throws InterruptedException {
    long deadline = System.nanoTime() + time.toNanos();
    @Nullable String line;
    do {
      line = lines.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (line != null) {
        dropped.incrementAndGet();
      }
    } while (line != null);
  }

  /** Stops sending. */
  @Override
  public void close() {
    sender.interrupt();
  }
}
