package io.kserf.healing.simulation;

import io.kserf.simulation.HostProcess;
import io.kserf.simulation.HostServices;
import io.kserf.swim.Address;
import io.kserf.swim.runtime.Timers.ScheduledTask;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A process that calls others in a simulated network, and answers. Lost datagrams are sent again
 * until the timeout, as by TCP; a request is executed once.
 */
final class SimulatedProcess implements HostProcess {
  private static final Duration RESEND = Duration.ofMillis(200);
  private static final Duration LONGEST_RESEND = Duration.ofSeconds(2);
  private static final byte REQUEST = 0;
  private static final byte REPLY = 1;

  private final HostServices host;
  private final Wire wire;
  private final BooleanSupplier serves;

  /** All calls in flight. Datagrams carry only their numbers. */
  static final class Wire {
    private final Map<Long, Call<?>> calls = new HashMap<>();
    private long next;
  }

  private static final class Call<T> {
    private final Supplier<Optional<T>> request;
    private final Consumer<Optional<T>> done;
    private @Nullable Optional<T> answer;

    Call(Supplier<Optional<T>> request, Consumer<Optional<T>> done) {
      this.request = request;
      this.done = done;
    }

    boolean isAnswered() {
      if (answer == null) {
        answer = request.get();
      }
      return answer.isPresent();
    }

    void settle() {
      done.accept(answer == null ? Optional.empty() : answer);
    }
  }

  /**
   * @param serves whether the process executes requests now; otherwise it ignores them
   */
  SimulatedProcess(HostServices host, Wire wire, BooleanSupplier serves) {
    this.serves = serves;
    this.host = host;
    this.wire = wire;
  }

  /**
   * @param request is executed at the receiver; returns an empty value if it is never answered
   * @param done receives the answer, or an empty value after the timeout
   */
  <T> void call(
      Address to, Duration timeout, Supplier<Optional<T>> request, Consumer<Optional<T>> done) {
    callAny(List.of(to), timeout, request, done);
  }

  /** Like {@link #call}, but each repetition goes to the next address. */
  <T> void callAny(
      List<Address> to,
      Duration timeout,
      Supplier<Optional<T>> request,
      Consumer<Optional<T>> done) {
    call(to, timeout, RESEND, request, done);
  }

  /** Opens a connection, whose first segment is repeated later than others. */
  void connect(Address to, Duration timeout, Runnable onAnswer) {
    call(
        List.of(to),
        timeout,
        Duration.ofSeconds(1),
        () -> Optional.of(onAnswer),
        answer -> answer.ifPresent(Runnable::run));
  }

  /** Sends a message that needs no answer. */
  void push(Address to, Duration timeout, Runnable onArrival) {
    call(
        to,
        timeout,
        () -> {
          onArrival.run();
          return Optional.of(true);
        },
        _ -> {});
  }

  ScheduledTask after(Duration delay, Runnable task) {
    return host.timers().after(delay.toNanos(), task);
  }

  private <T> void call(
      List<Address> to,
      Duration timeout,
      Duration resend,
      Supplier<Optional<T>> request,
      Consumer<Optional<T>> done) {
    long number = wire.next++;
    wire.calls.put(number, new Call<>(request, done));
    after(
        timeout,
        () -> {
          if (wire.calls.remove(number) != null) {
            done.accept(Optional.empty());
          }
        });
    send(to, number, 0, resend);
  }

  private void send(List<Address> to, long number, int attempt, Duration pause) {
    if (wire.calls.containsKey(number)) {
      host.network().send(to.get(attempt % to.size()), datagram(REQUEST, number));
      var next = pause.multipliedBy(2);
      after(
          pause,
          () ->
              send(
                  to,
                  number,
                  attempt + 1,
                  next.compareTo(LONGEST_RESEND) < 0 ? next : LONGEST_RESEND));
    }
  }

  private static byte[] datagram(byte kind, long number) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(kind).putLong(number).array();
  }

  @Override
  public void start() {}

  @Override
  public void onDatagram(Address from, byte[] datagram) {
    var read = ByteBuffer.wrap(datagram);
    byte kind = read.get();
    long number = read.getLong();
    var call = wire.calls.get(number);
    if (call == null) {
      return;
    }
    if (kind == REPLY) {
      wire.calls.remove(number);
      call.settle();
    } else if (serves.getAsBoolean() && call.isAnswered()) {
      host.network().send(from, datagram(REPLY, number));
    }
  }

  @Override
  public byte @Nullable [] onStream(Address from, byte[] request) {
    return null;
  }
}
