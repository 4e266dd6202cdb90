package io.kserf.daemon.handler;

import io.kserf.daemon.handler.HandlerOutcome.Done;
import io.kserf.daemon.handler.HandlerOutcome.Failed;
import io.kserf.daemon.handler.HandlerOutcome.Failure;
import io.kserf.daemon.handler.HandlerOutcome.TimedOut;
import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.event.HandlerFilter;
import io.kserf.webhook.WebhookSignature;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the events of one SerfHandler to one pod, one at a time and in order. Each endpoint has
 * its own queue and threads, so a slow pod delays nothing else.
 *
 * <p>Events wait, until their deadline, while the pod is not ready or its {@link PodAddress} is not
 * confirmed. If more than {@value #MAX_WAITING_BYTES} bytes wait, further events fail. Thread-safe;
 * no method blocks.
 */
final class PodEndpoint implements AutoCloseable {
  static final int MAX_WAITING_BYTES = 256 << 10;

  /** How long an event that may be coalesced waits for a newer one; Serf's quiescent period. */
  private static final Duration COALESCE_PERIOD = Duration.ofSeconds(1);

  private final URI uri;
  private final PodAddress address;
  private final Webhooks webhooks;
  private final BiConsumer<String, Failure> onFailure;
  private final DeliveryLog deliveries = new DeliveryLog();
  private final Thread sender =
      Thread.ofVirtual().name("kserf-pod-delivery").unstarted(this::sendAll);
  private final Thread checker =
      Thread.ofVirtual().name("kserf-pod-check").unstarted(this::checkPort);

  // All guarded by this.
  private final Deque<Waiting> queue = new ArrayDeque<>();
  private @Nullable Waiting sending;
  private volatile HandlerSync.Endpoint settings;
  private List<HandlerFilter> filters = List.of();
  private long waitingBytes;
  private boolean hasBeenReady;
  private volatile String lastFailure = "";

  /**
   * A request, shared by all pods that receive the event.
   *
   * @param body the CloudEvent
   * @param deadline the latest {@link System#nanoTime} at which the request can start
   */
  record Request(ReceivedEvent received, byte[] body, long deadline) {
    /** Whether a newer event may replace this one. Gossiped events were coalesced before. */
    private boolean mayCoalesce() {
      return received.event() instanceof ClusterEvent.User user && user.coalesce();
    }

    private boolean replaces(Request older) {
      return received.event() instanceof ClusterEvent.User user
          && older.received.event() instanceof ClusterEvent.User olderUser
          && olderUser.coalesce()
          && user.name().equals(olderUser.name())
          && received.namespace().equals(older.received.namespace());
    }
  }

  private static final class Waiting {
    final Request request;
    final long notBefore;
    final CompletableFuture<HandlerOutcome> outcome;

    /** The request's deadline, until the operator sets the deadline of its own message. */
    volatile long deadline;

    Waiting(Request request, long notBefore, CompletableFuture<HandlerOutcome> outcome) {
      this.request = request;
      this.notBefore = notBefore;
      this.outcome = outcome;
      deadline = request.deadline;
    }

    long nanosLeft() {
      return deadline - System.nanoTime();
    }
  }

  /**
   * @param onFailure receives the pod's name and each failure
   * @throws IllegalArgumentException if the URL has no IP address or no port
   */
  PodEndpoint(
      HandlerSync.Endpoint settings,
      Webhooks webhooks,
      LongSupplier epochClock,
      BiConsumer<String, Failure> onFailure) {
    this.settings = settings;
    this.webhooks = webhooks;
    this.onFailure = onFailure;
    uri = URI.create(settings.url());
    var ip = InetAddress.ofLiteral(String.valueOf(uri.getHost()));
    address = new PodAddress(new InetSocketAddress(ip, uri.getPort()), epochClock);
  }

  /** Applies the operator's settings, whose URL must be that of this endpoint. */
  synchronized void update(HandlerSync.Endpoint updated) {
    settings = updated;
    filters =
        updated.events().stream().flatMap(text -> HandlerFilter.parseList(text).stream()).toList();
    address.confirm(updated.confirmedEpoch());
    if (updated.isReady() && !hasBeenReady) {
      hasBeenReady = true;
      checker.start();
      sender.start();
    }
    notifyAll();
  }

  synchronized HandlerSync.Endpoint settings() {
    return settings;
  }

  synchronized HandlerSync.EndpointState state() {
    return new HandlerSync.EndpointState(
        settings.id(), address.epoch(), address.isConfirmed(), address.error(), lastFailure);
  }

  /** The gossip thread calls this method, so it does not wait for this endpoint's lock. */
  boolean hasProblem() {
    return !lastFailure.isEmpty() || (settings.isReady() && !address.isConfirmed());
  }

  /** A pod that is still starting gets no events. */
  synchronized boolean wants(ClusterEvent event) {
    return hasBeenReady && filters.stream().anyMatch(filter -> filter.matches(event));
  }

  /** Returns the outcome of a gossiped event. */
  CompletableFuture<HandlerOutcome> onGossip(Request request) {
    return request.received.event() instanceof ClusterEvent.Members
        ? enqueue(request, Duration.ZERO)
        : deliveries.onGossip(request.received.id(), () -> enqueue(request, Duration.ZERO));
  }

  /** Returns the outcome of the operator's message with this UID. */
  CompletableFuture<HandlerOutcome> onOperator(Request request, String uid) {
    Duration delay = request.mayCoalesce() ? COALESCE_PERIOD : Duration.ZERO;
    var outcome = deliveries.onOperator(request.received.id(), uid, () -> enqueue(request, delay));
    setDeadline(request, outcome);
    return outcome;
  }

  /** Gossip carries no deadline, and the gossiped copy of a message often arrives first. */
  private synchronized void setDeadline(
      Request request, CompletableFuture<HandlerOutcome> outcome) {
    Stream.concat(Stream.ofNullable(sending), queue.stream())
        .filter(waiting -> waiting.outcome.equals(outcome))
        .filter(waiting -> waiting.request.received.id().equals(request.received.id()))
        .findFirst()
        .ifPresent(waiting -> waiting.deadline = request.deadline);
    notifyAll();
  }

  private synchronized CompletableFuture<HandlerOutcome> enqueue(Request request, Duration delay) {
    var outcome = new CompletableFuture<HandlerOutcome>();
    long notBefore = System.nanoTime() + delay.toNanos();
    // Only the newest waiting event can be replaced, so that the order of the others is kept.
    if (queue.peekLast() instanceof Waiting last
        && request.mayCoalesce()
        && request.replaces(last.request)) {
      waitingBytes -= queue.removeLast().request.body.length;
      notBefore = last.notBefore;
      outcome = last.outcome;
    } else if (waitingBytes > MAX_WAITING_BYTES) {
      finish(
          outcome,
          new Failed("dropped, because %d events are queued for this pod".formatted(queue.size())));
      return outcome;
    }
    queue.addLast(new Waiting(request, notBefore, outcome));
    waitingBytes += request.body.length;
    notifyAll();
    return outcome;
  }

  private void checkPort() {
    try {
      webhooks.prepare(webhook(Map.of()));
      while (true) {
        address.check();
        Thread.sleep(PodAddress.CHECK_INTERVAL);
      }
    } catch (InterruptedException _) {
      // The endpoint was closed.
    }
  }

  private Action.Webhook webhook(Map<String, String> headers) {
    return new Action.Webhook(uri, headers, Optional.empty(), Optional.empty());
  }

  private void sendAll() {
    try {
      while (true) {
        Waiting next = take();
        try {
          finish(next.outcome, send(next));
        } catch (RuntimeException e) {
          finish(next.outcome, new Failed("internal error (" + e + ")"));
        }
      }
    } catch (InterruptedException _) {
      // The endpoint was closed.
    }
  }

  private synchronized Waiting take() throws InterruptedException {
    while (queue.isEmpty() || queue.getFirst().notBefore - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(
          this, queue.isEmpty() ? Long.MAX_VALUE : queue.getFirst().notBefore - System.nanoTime());
    }
    waitingBytes -= queue.getFirst().request.body.length;
    sending = queue.removeFirst();
    return sending;
  }

  /** A request that fails because the pod's container stops is sent again when the pod is back. */
  private HandlerOutcome send(Waiting waiting) throws InterruptedException {
    Request request = waiting.request;
    while (awaitPod(waiting)) {
      long epoch = address.epoch();
      HandlerSync.Endpoint current = settings();
      Map<String, String> headers =
          current.signingKey().length == 0
              ? Map.of()
              : WebhookSignature.headers(
                  current.signingKey(), request.received.id(), Instant.now(), request.body);
      BooleanSupplier mayConnect = () -> address.isConfirmed() && waiting.nanosLeft() > 0;
      var outcome = webhooks.deliver(webhook(headers), request.body, current.timeout(), mayConnect);
      if (outcome instanceof Done(byte[] body)) {
        // One byte more than the limit shows that the answer was longer.
        int kept =
            request.received.event() instanceof ClusterEvent.Query
                ? Math.min(body.length, HandlerSync.MAX_ANSWER_BYTES + 1)
                : 0;
        return new Done(Arrays.copyOf(body, kept));
      }
      if (outcome instanceof TimedOut || (address.isConfirmed() && address.epoch() == epoch)) {
        return outcome;
      }
    }
    return new Failed("the pod was busy, not ready or not reachable until the deadline");
  }

  /** Waits until the pod can receive a request. Returns false at the deadline. */
  private synchronized boolean awaitPod(Waiting waiting) throws InterruptedException {
    for (long left = waiting.nanosLeft(); left > 0; left = waiting.nanosLeft()) {
      if (settings.isReady() && address.isConfirmed()) {
        return true;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return false;
  }

  private synchronized void finish(
      CompletableFuture<HandlerOutcome> future, HandlerOutcome outcome) {
    if (outcome instanceof Failure failure) {
      onFailure.accept(settings.pod(), failure);
      lastFailure = failure.reason() + ": " + advice(failure);
      future.complete(new Failed(lastFailure, failure.httpStatus()));
    } else {
      lastFailure = "";
      future.complete(outcome);
    }
  }

  private static String advice(Failure failure) {
    if (failure instanceof TimedOut) {
      return "make the pod respond sooner, or raise the SerfHandler's spec.http.timeout";
    }
    return switch (failure.httpStatus()) {
      case 404, 405, 501 -> "check that the SerfHandler's spec.http.path accepts POST requests";
      default -> "see the pod's log";
    };
  }

  /** Drops the waiting events, and aborts a running request. */
  @Override
  public void close() {
    checker.interrupt();
    sender.interrupt();
  }
}
