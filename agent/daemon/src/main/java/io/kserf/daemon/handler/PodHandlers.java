package io.kserf.daemon.handler;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.kserf.daemon.handler.HandlerOutcome.Done;
import io.kserf.daemon.handler.HandlerOutcome.Failure;
import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.serf.ClusterEvent;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.Telemetry;
import io.kserf.swim.msgpack.GoString;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Delivers events to the pods on this node that SerfHandlers select. The operator sets these
 * endpoints with {@link #sync}. They stay in memory, so gossiped events reach the pods while the
 * operator is down. Thread-safe; no method blocks.
 */
public final class PodHandlers implements AutoCloseable {
  /** How long a gossiped event waits for a pod; the default deadline of a SerfEvent. */
  private static final Duration GOSSIP_DEADLINE = Duration.ofMinutes(5);

  /** The part of a query's timeout that is left for the response to reach its sender. */
  private static final Duration RESPONSE_MARGIN = Duration.ofMillis(250);

  /** Serf's default limit for a response, without its envelope and the member's name. */
  private static final int MAX_RESPONSE_BYTES = 1024 - 80;

  private final String self;
  private final EventHandlers scripts;
  private final Log log;
  private final Telemetry telemetry;
  private final LongSupplier epochClock;
  private final Webhooks webhooks = new Webhooks(_ -> {});
  private volatile Map<String, PodEndpoint> endpoints = Map.of();

  /**
   * @param self the name of this member
   * @param scripts the agent's own handlers, whose outcomes the operator also reads
   */
  public PodHandlers(String self, EventHandlers scripts, Log log, Telemetry telemetry) {
    this(self, scripts, log, telemetry, System::nanoTime);
  }

  /**
   * @param epochClock measures the pauses that end an epoch of a {@link PodAddress}, in nanoseconds
   */
  PodHandlers(
      String self, EventHandlers scripts, Log log, Telemetry telemetry, LongSupplier epochClock) {
    this.self = self;
    this.scripts = scripts;
    this.log = log;
    this.telemetry = telemetry;
    this.epochClock = epochClock;
  }

  public int size() {
    return endpoints.size();
  }

  /** Whether a pod's latest event has failed, or the address of a ready pod is not confirmed. */
  public boolean hasProblems() {
    return endpoints.values().stream().anyMatch(PodEndpoint::hasProblem);
  }

  /**
   * Replaces the endpoints, and delivers the messages that they have not received yet.
   *
   * @throws IllegalArgumentException if the request is invalid, in which case nothing changes
   */
  public synchronized HandlerSync.Report sync(RpcRequest.SyncHandlers request) {
    if (Math.max(request.endpoints().size(), request.deliveries().size())
        > HandlerSync.MAX_ENTRIES) {
      throw new IllegalArgumentException(
          "More than " + HandlerSync.MAX_ENTRIES + " endpoints or messages");
    }
    replaceEndpoints(request.endpoints());
    var results = new ArrayList<HandlerSync.Result>();
    request.deliveries().forEach(delivery -> deliver(delivery, results));
    return new HandlerSync.Report(
        endpoints.values().stream().map(PodEndpoint::state).toList(), results);
  }

  private void replaceEndpoints(List<HandlerSync.Endpoint> wanted) {
    var next = new LinkedHashMap<String, PodEndpoint>();
    for (HandlerSync.Endpoint settings : wanted) {
      PodEndpoint known = endpoints.get(settings.id());
      boolean isKnown = known != null && known.settings().url().equals(settings.url());
      next.put(
          settings.id(),
          isKnown ? known : new PodEndpoint(settings, webhooks, epochClock, this::onFailure));
    }
    endpoints.forEach(
        (id, known) -> {
          if (!known.equals(next.get(id))) {
            known.close();
          }
        });
    wanted.forEach(settings -> Objects.requireNonNull(next.get(settings.id())).update(settings));
    endpoints = next;
  }

  private void deliver(HandlerSync.Delivery delivery, List<HandlerSync.Result> results) {
    String uid = delivery.message().uid();
    var received = ReceivedEvent.of(delivery.message(), Instant.now());
    var request = request(received, System.nanoTime() + delivery.timeLeft().toNanos());
    for (String id : delivery.endpoints()) {
      CompletableFuture<HandlerOutcome> outcome;
      if (id.equals(HandlerSync.SCRIPTS) && received.namespace().isEmpty()) {
        outcome = scripts.onOperator(received, uid);
      } else if (endpoints.get(id) instanceof PodEndpoint endpoint) {
        outcome = endpoint.onOperator(request, uid);
      } else {
        continue;
      }
      if (outcome.isDone()) {
        results.add(result(uid, id, outcome.resultNow()));
      }
    }
  }

  private static HandlerSync.Result result(String uid, String endpoint, HandlerOutcome outcome) {
    if (outcome instanceof Failure failed) {
      return new HandlerSync.Result(
          uid, endpoint, failed.reason(), failed.httpStatus(), new byte[0], false);
    }
    byte[] body = ((Done) outcome).answer();
    int length = Math.min(body.length, HandlerSync.MAX_ANSWER_BYTES);
    // Avoid truncating inside a character. UTF-8 continuation bytes start with the bits 10.
    for (int i = 0; i < 3 && length < body.length && (body[length] & 0xc0) == 0x80; i++) {
      length--;
    }

    return new HandlerSync.Result(
        uid, endpoint, "", 0, Arrays.copyOf(body, length), length < body.length);
  }

  /** Delivers a gossiped event. */
  public void onEvent(ClusterEvent event) {
    List<PodEndpoint> receivers =
        endpoints.values().stream().filter(endpoint -> endpoint.wants(event)).toList();
    if (receivers.isEmpty()) {
      return;
    }
    long deadline =
        event instanceof ClusterEvent.Query query
            ? query.deadlineNanos()
            : System.nanoTime() + GOSSIP_DEADLINE.toNanos();
    var request =
        request(new ReceivedEvent(event, ReceivedEvent.idOf(event), Instant.now(), ""), deadline);
    var outcomes = new TreeMap<String, CompletableFuture<HandlerOutcome>>();
    receivers.forEach(
        endpoint -> outcomes.put(endpoint.settings().pod(), endpoint.onGossip(request)));
    // A member can respond only once, and the agent's own handlers take precedence.
    if (event instanceof ClusterEvent.Query query && !scripts.wants(query)) {
      var _ =
          CompletableFuture.allOf(outcomes.values().toArray(CompletableFuture<?>[]::new))
              .completeOnTimeout(
                  null,
                  deadline - System.nanoTime() - RESPONSE_MARGIN.toNanos(),
                  TimeUnit.NANOSECONDS)
              .thenRunAsync(
                  () -> scripts.respond(query, response(outcomes)), Thread::startVirtualThread);
    }
  }

  private PodEndpoint.Request request(ReceivedEvent received, long deadline) {
    return new PodEndpoint.Request(received, CloudEvent.of(received, self), deadline);
  }

  /**
   * Builds a response such as {@code {"pods":{"shop/web-1":"v2"},"failed":0,"omitted":0}} with as
   * many answers as fit.
   */
  private byte[] response(Map<String, CompletableFuture<HandlerOutcome>> outcomes) {
    String counts = "},\"failed\":%d,\"omitted\":%d}";
    var answers = new StringJoiner(",");
    int bytesLeft =
        MAX_RESPONSE_BYTES
            - GoString.encode(self).length
            - HandlerSync.POD_ANSWERS_PREFIX.length()
            - counts.length()
            - 4;
    int failed = 0;
    int omitted = 0;
    for (var pod : outcomes.entrySet()) {
      if (!(pod.getValue().getNow(null) instanceof Done(byte[] answer))) {
        failed++;
        continue;
      }
      String entry =
          quoted(pod.getKey()) + ":" + quoted(new String(answer, StandardCharsets.UTF_8));
      int bytes = entry.getBytes(StandardCharsets.UTF_8).length + 1;
      if (bytes > bytesLeft) {
        omitted++;
      } else {
        answers.add(entry);
        bytesLeft -= bytes;
      }
    }
    return (HandlerSync.POD_ANSWERS_PREFIX + "{" + answers + counts.formatted(failed, omitted))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static String quoted(String text) {
    return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
  }

  private void onFailure(String pod, Failure failure) {
    telemetry.count(failure.metric(), 1);
    log.log(
        Level.WARN,
        () -> "agent: Error delivering an event to pod %s: %s".formatted(pod, failure.reason()));
  }

  @Override
  public synchronized void close() {
    replaceEndpoints(List.of());
    webhooks.close();
  }
}
