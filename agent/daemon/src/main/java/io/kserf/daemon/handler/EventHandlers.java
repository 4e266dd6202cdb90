package io.kserf.daemon.handler;

import io.kserf.daemon.handler.HandlerOutcome.Done;
import io.kserf.daemon.handler.HandlerOutcome.Failed;
import io.kserf.daemon.handler.HandlerOutcome.Failure;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Runs the configured handlers for each event. As in Serf, one handler runs at a time, in
 * configuration order, so a slow handler delays later handlers and events until its timeout.
 * Handlers run on a dedicated thread and never delay gossip or RPC streams. Up to {@value #BACKLOG}
 * events are queued, and further events are dropped with a warning.
 */
public final class EventHandlers {
  static final int BACKLOG = 1024;

  private static final double NANOS_PER_MILLI = 1e6;
  private static final HandlerOutcome DONE = new Done(new byte[0]);

  private final Supplier<SerfMember> localMember;
  private final Log log;
  private final Telemetry telemetry;

  /** Makes event ids unique across restarts, because the counter starts again each time. */
  private final String idPrefix =
      HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());

  private final AtomicLong eventCount = new AtomicLong();
  private final DeliveryLog deliveries = new DeliveryLog();
  private final BlockingQueue<Waiting> waiting = new LinkedBlockingQueue<>(BACKLOG);
  private volatile Configured configured;

  private record Waiting(ReceivedEvent received, CompletableFuture<HandlerOutcome> outcome) {}

  /**
   * Handlers that were configured together, and their connections.
   *
   * @param failures why the latest run of a handler failed, by the handler's action
   */
  private record Configured(
      List<EventHandler> handlers, Webhooks webhooks, Map<String, String> failures) {}

  /**
   * @param telemetry must be thread-safe
   */
  public EventHandlers(
      List<EventHandler> handlers, Supplier<SerfMember> localMember, Log log, Telemetry telemetry) {
    this.localMember = localMember;
    this.log = log;
    configured = configure(handlers);
    this.telemetry = telemetry;
  }

  private Configured configure(List<EventHandler> handlers) {
    var webhooks = new Webhooks(warning -> log.log(Level.WARN, () -> "agent: " + warning));
    return new Configured(List.copyOf(handlers), webhooks, new ConcurrentHashMap<>());
  }

  /** Starts the handler thread, which runs until the process exits. */
  public void start() {
    Thread.ofVirtual().name("kserf-event-handlers").start(this::run);
  }

  /** Replaces the handlers, starting with the next event. */
  public void replace(List<EventHandler> replacement) {
    configured = configure(replacement);
  }

  public List<EventHandler> all() {
    return configured.handlers;
  }

  /** The handlers whose latest run failed, with the reason. */
  public Map<String, String> failures() {
    return Map.copyOf(configured.failures);
  }

  boolean wants(ClusterEvent event) {
    return all().stream().anyMatch(handler -> handler.filter().matches(event));
  }

  /** Queues the event if any handler matches it. Never blocks. */
  public void onEvent(ClusterEvent event) {
    if (!wants(event)) {
      return;
    }
    String id = idPrefix + "-" + eventCount.incrementAndGet();
    var received = new ReceivedEvent(event, id, Instant.now(), "");
    var _ =
        event instanceof ClusterEvent.User
            ? deliveries.onGossip(ReceivedEvent.idOf(event), () -> enqueue(received))
            : enqueue(received);
  }

  /**
   * Returns the outcome of the operator's SerfEvent with this UID: the first failure, if any
   * handler fails.
   */
  CompletableFuture<HandlerOutcome> onOperator(ReceivedEvent received, String uid) {
    if (!wants(received.event())) {
      return CompletableFuture.completedFuture(
          new Failed(
              "the agent has no script for this event yet: wait until the SerfCluster has updated its agents"));
    }
    return deliveries.onOperator(received.id(), uid, () -> enqueue(received));
  }

  private CompletableFuture<HandlerOutcome> enqueue(ReceivedEvent received) {
    var outcome = new CompletableFuture<HandlerOutcome>();
    if (!waiting.offer(new Waiting(received, outcome))) {
      String why =
          "dropped %s, because %d events are already queued"
              .formatted(HandlerInput.kindOf(received.event()), BACKLOG);
      telemetry.count("agent.handler.dropped", 1);
      log.log(Level.WARN, () -> "agent: Event handlers are too slow: " + why);
      outcome.complete(new Failed(why));
    }
    return outcome;
  }

  private void run() {
    Configured current = configured;
    try {
      while (true) {
        Waiting next = waiting.take();
        if (configured != current) {
          current.webhooks.close();
          current = configured;
        }
        next.outcome.complete(handle(next.received, current));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private HandlerOutcome handle(ReceivedEvent received, Configured current)
      throws InterruptedException {
    SerfMember self;
    try {
      self = localMember.get();
    } catch (SerfException e) {
      return new Failed("the agent is stopping");
    }
    HandlerOutcome result = DONE;
    for (EventHandler handler : current.handlers) {
      if (!handler.filter().matches(received.event())) {
        continue;
      }
      Action action = handler.action();
      if (invokeSafely(handler, received, self, current.webhooks) instanceof Failure failure) {
        current.failures.put(action.toString(), failure.reason());
        if (result instanceof Done) {
          result = new Failed("%s '%s': %s".formatted(action.kind(), action, failure.reason()));
        }
      } else {
        current.failures.remove(action.toString());
      }
    }
    return result;
  }

  private HandlerOutcome invokeSafely(
      EventHandler handler, ReceivedEvent received, SerfMember self, Webhooks webhooks)
      throws InterruptedException {
    try {
      return invoke(handler, received, self, webhooks);
    } catch (RuntimeException | Error e) {
      // Examples are an event name that is invalid in an environment variable, a lack of memory or
      // threads, and a missing class after the agent's files were replaced. Later events are still
      // handled.
      telemetry.count("agent.handler.failed", 1);
      String kind = HandlerInput.kindOf(received.event());
      log.log(
          Level.ERR,
          () -> "agent: Failed to run a handler for %s: %s".formatted(kind, e.getMessage()));
      return new Failed(String.valueOf(e.getMessage()));
    }
  }

  private HandlerOutcome invoke(
      EventHandler handler, ReceivedEvent received, SerfMember self, Webhooks webhooks)
      throws InterruptedException {
    long start = System.nanoTime();
    ClusterEvent event = received.event();
    HandlerOutcome outcome =
        switch (handler.action()) {
          case Action.Program program -> runProgram(program, event, self, handler.timeout());
          case Action.Webhook hook ->
              webhooks.deliver(
                  hook, CloudEvent.of(received, self.name()), handler.timeout(), () -> true);
        };
    if (event instanceof ClusterEvent.Query
        && outcome instanceof Done(byte[] answer)
        && answer.length > Webhooks.MAX_ANSWER_BYTES) {
      outcome =
          new Failed("the answer is longer than %d bytes".formatted(Webhooks.MAX_ANSWER_BYTES));
    }
    telemetry.sampleNamed(
        "agent.invoke", handler.action().toString(), (System.nanoTime() - start) / NANOS_PER_MILLI);
    handleOutcome(handler.action(), event, outcome);
    return outcome;
  }

  private HandlerOutcome runProgram(
      Action.Program program, ClusterEvent event, SerfMember self, Duration timeout)
      throws InterruptedException {
    try {
      var run = new ProgramRun(program, HandlerInput.of(event, self), log);
      return run.await(HandlerInput.kindOf(event), timeout);
    } catch (IOException e) {
      return new Failed(String.valueOf(e.getMessage()));
    }
  }

  private void handleOutcome(Action action, ClusterEvent event, HandlerOutcome outcome) {
    if (outcome instanceof Failure failure) {
      telemetry.count(failure.metric(), 1);
      String what = "%s '%s': %s".formatted(action.kind(), action, failure.reason());
      log.log(Level.ERR, () -> "agent: Error invoking " + what);
    } else if (outcome instanceof Done done && event instanceof ClusterEvent.Query query) {
      respond(query, done.answer());
    }
  }

  /** Sends this member's response to a query, unless it is empty. */
  void respond(ClusterEvent.Query query, byte[] answer) {
    if (answer.length == 0) {
      return;
    }
    try {
      query.responder().respond(answer);
    } catch (SerfException e) {
      log.log(
          Level.WARN,
          () ->
              "agent: Failed to respond to query '%s': %s".formatted(query.name(), e.getMessage()));
    }
  }
}
