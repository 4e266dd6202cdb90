package io.kserf.simulation;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Telemetry;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.runtime.Timers;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A machine with one address, on which at most one process runs at a time.
 *
 * @param <P> the kind of process
 */
public final class VirtualHost<P extends HostProcess> {
  /** The receive buffer size that the agent requests from the kernel. */
  private static final int SOCKET_BUFFER_BYTES = 2 * 1024 * 1024;

  /** The overhead that Linux charges to the receive buffer for each packet. */
  private static final int BUFFER_OVERHEAD_BYTES = 768;

  /** A tenth of the time that a member has to answer a ping. */
  private static final long HARMLESS_LAG_NANOS = Duration.ofMillis(50).toNanos();

  private final VirtualNetwork network;
  private final String name;
  private final Address address;
  private final HostServices.Boot<P> boot;
  private final RandomGenerator.SplittableGenerator random;

  private final Traffic traffic = new Traffic();
  private boolean poweredOff;
  private long lagNanos;
  private @Nullable Run run;

  VirtualHost(
      VirtualNetwork network,
      String name,
      Address address,
      HostServices.Boot<P> boot,
      RandomGenerator.SplittableGenerator random) {
    this.network = network;
    this.name = name;
    this.address = address;
    this.boot = boot;
    this.random = random;
  }

  public String name() {
    return name;
  }

  public Address address() {
    return address;
  }

  public boolean isRunning() {
    return run != null;
  }

  /** Whether a process runs, and is neither paused nor slow. */
  public boolean isAtWork() {
    Run current = run;
    return current != null
        && Math.max(current.resumesAt, current.blockedUntil) <= network.time().nowNanos()
        && lagNanos <= HARMLESS_LAG_NANOS;
  }

  /**
   * The running process.
   *
   * @throws IllegalStateException if none does
   */
  public P process() {
    return running().process;
  }

  private Run running() {
    Run current = run;
    if (current == null) {
      throw new IllegalStateException("nothing runs on " + name);
    }
    return current;
  }

  @Nullable Run run() {
    return run;
  }

  /** Starts a new process, which inherits no state from earlier processes. */
  public P start() {
    if (run != null) {
      throw new IllegalStateException(name + " is already running");
    }
    poweredOff = false;
    var started = new Run();
    run = started;
    network.trace().line(name, "boots");
    started.process.start();
    return started.process;
  }

  /**
   * Powers the machine off. Until a process starts again, connection attempts time out instead of
   * being refused.
   */
  public void losePower() {
    poweredOff = true;
    if (run != null) {
      crash();
    }
  }

  boolean hasPower() {
    return !poweredOff;
  }

  /** Stops the process immediately, like {@code kill -9}. */
  public void crash() {
    running().ended = true;
    run = null;
    network.trace().line(name, "crashes");
  }

  /**
   * Pauses the process, as a garbage collection or an overloaded machine does. Packets and timers
   * wait, in their order.
   */
  public void pause(Duration duration) {
    running().resumesAt = network.time().nowNanos() + duration.toNanos();
    network.trace().line(name, "pauses for " + duration.toMillis() + " ms");
  }

  /**
   * Holds back all packets in both directions, in order, while the process's timers keep running.
   * This simulates network threads that get no CPU, as in the Lifeguard paper's experiments.
   */
  public void block(Duration duration) {
    running().blockedUntil = network.time().nowNanos() + duration.toNanos();
    network.trace().line(name, "is blocked for " + duration.toMillis() + " ms");
  }

  /** Refuses TCP connections for a while. UDP packets still arrive. */
  public void refuseStreams(Duration duration) {
    running().refusesUntil = network.time().nowNanos() + duration.toNanos();
  }

  /** Delays all packets that arrive from now on, as an overloaded machine does. */
  public void setLag(Duration lag) {
    lagNanos = lag.toNanos();
    network.trace().line(name, "lags by " + lag.toMillis() + " ms");
  }

  /**
   * Moves the process's clock. After a jump forward, the skipped timers fire immediately, as when a
   * suspended machine resumes. After a jump backward, which no monotonic clock should make, timers
   * fire later.
   */
  public void jumpClock(Duration forward) {
    running().jumpClock(forward.toNanos());
    network.trace().line(name, "has its clock moved by " + forward.toMillis() + " ms");
  }

  /** The traffic of all processes that have run on this host. */
  public Traffic traffic() {
    return traffic;
  }

  /** The lifetime of one process. Once the process has stopped, nothing is received or sent. */
  final class Run implements Network, Timers, Log, Telemetry {
    // Each process has its own clock origin, because the engine must not rely on the origin.
    private long origin;
    private final P process;
    private long resumesAt;
    private long blockedUntil;
    private long refusesUntil;
    private int bufferedBytes;
    private boolean ended;

    Run() {
      var processRandom = random.split();
      this.origin = processRandom.nextLong(Duration.ofHours(1).toNanos());
      this.process =
          boot.boot(
              new HostServices(
                  name, address, this, this, this, this, network.identities(), processRandom));
    }

    boolean refusesStreams() {
      return network.time().nowNanos() < refusesUntil;
    }

    boolean hasEnded() {
      return ended;
    }

    /**
     * Runs a task as soon as the process is not paused. The task is dropped if the process stops
     * first.
     */
    void runWhenAwake(Runnable task) {
      long wait = resumesAt - network.time().nowNanos();
      if (ended) {
        return;
      }
      if (wait > 0) {
        network.time().after(wait, () -> runWhenAwake(task));
      } else {
        task.run();
      }
    }

    private void jumpClock(long nanos) {
      origin += nanos;
      network.time().shift(this, nanos);
    }

    /** While the process is paused, packets that do not fit into the receive buffer are dropped. */
    void onDatagram(Address from, byte[] datagram) {
      int cost = datagram.length + BUFFER_OVERHEAD_BYTES;
      if (bufferedBytes + cost > SOCKET_BUFFER_BYTES) {
        return;
      }
      bufferedBytes += cost;
      traffic.receivedDatagram(datagram.length);
      handleInput(
          () -> {
            bufferedBytes -= cost;
            process.onDatagram(from, datagram);
          });
    }

    /** Lets the process handle input from the network. */
    void handleInput(Runnable input) {
      long wait = Math.max(lagNanos, blockedUntil - network.time().nowNanos());
      if (wait <= 0) {
        runWhenAwake(input);
      } else {
        network.time().after(wait, () -> runWhenAwake(input));
      }
    }

    /** Sends output as soon as it is not blocked. */
    private void sendOutput(Runnable output) {
      long wait = blockedUntil - network.time().nowNanos();
      if (ended) {
        return;
      }
      if (wait > 0) {
        network.time().after(wait, () -> sendOutput(output));
      } else {
        output.run();
      }
    }

    Traffic traffic() {
      return traffic;
    }

    Address address() {
      return address;
    }

    String name() {
      return name;
    }

    P process() {
      return process;
    }

    @Override
    public void send(Address to, byte[] datagram) {
      sendOutput(() -> network.send(this, to, datagram));
    }

    @Override
    public void exchange(
        Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply) {
      if (!ended) {
        var stream = new VirtualStream(network, this, to, timeout, reply);
        sendOutput(() -> stream.dial(request));
      }
    }

    @Override
    public long nowNanos() {
      return origin + network.time().nowNanos();
    }

    /** The wall clock is the same on all hosts, and is not affected by {@link #jumpClock}. */
    @Override
    public long epochMicros() {
      return network.time().epochMicros();
    }

    @Override
    public ScheduledTask after(long delayNanos, Runnable task) {
      return network.time().after(delayNanos, this, () -> runWhenAwake(task));
    }

    /** Fails the simulation if the engine logs an internal error, which is always a bug. */
    @Override
    public void log(Level level, Supplier<String> message) {
      if (level == Level.TRACE
          || level == Level.DEBUG
          || level == Level.INFO && network.trace().isBrief()) {
        return;
      }
      String text = "[" + level + "] " + message.get();
      network.trace().line(name, text);
      if (text.contains("internal error")) {
        throw new AssertionError(network.trace().lines().getLast());
      }
    }

    @Override
    public void count(String counter, long by) {}

    @Override
    public void sample(String distribution, double value) {}

    @Override
    public void gauge(String gauge, double value) {}
  }
}
