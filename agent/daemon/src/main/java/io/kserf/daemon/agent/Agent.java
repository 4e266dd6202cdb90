package io.kserf.daemon.agent;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.handler.EventHandlers;
import io.kserf.daemon.handler.PodHandlers;
import io.kserf.node.Query;
import io.kserf.node.Serf;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.QueryParams;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfState;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimException;
import io.kserf.swim.Telemetry;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A cluster member with the additions of Serf's agent: event handlers, a tags file, and request
 * logging. Thread-safe; methods that block say so.
 */
public final class Agent implements AutoCloseable {
  private final Serf serf;
  private final Optional<TagsFile> tagsFile;
  private final EventHandlers handlers;
  private final PodHandlers podHandlers;
  private final EventFanout events;
  private final EventFanout rawEvents;
  private final JoinState joinState;
  private final Log log;

  private Agent(
      Serf serf, Optional<TagsFile> tagsFile, AgentConfig config, Log log, Telemetry telemetry) {
    this.serf = serf;
    this.tagsFile = tagsFile;
    this.log = log;
    joinState = new JoinState(config);
    handlers = new EventHandlers(config.handlers(), serf::localMember, log, telemetry);
    podHandlers = new PodHandlers(serf.localMember().name(), handlers, log, telemetry);
    events = new EventFanout("coalesced", log);
    rawEvents = new EventFanout("raw", log);
  }

  /**
   * Binds the gossip port and starts a member that has not joined a cluster yet.
   *
   * @throws AgentException if the member cannot start
   */
  public static Agent start(AgentConfig config, Log log, Telemetry telemetry) {
    var setup = new MemberSetup(config, log);
    var memberConfig = setup.memberConfig(telemetry);
    log.log(Level.INFO, () -> "agent: Serf agent starting");
    Serf serf;
    try {
      serf = Serf.create(memberConfig);
    } catch (SerfException e) {
      throw AgentException.start(String.valueOf(e.getMessage()));
    }
    try {
      var agent = new Agent(serf, setup.tagsFile(), config, log, telemetry);
      agent.subscribeToEvents();
      return agent;
    } catch (RuntimeException | Error e) {
      serf.close();
      throw e;
    }
  }

  private void subscribeToEvents() {
    events.add(event -> log.log(Level.INFO, () -> "agent: Received event: " + textOf(event)));
    events.add(handlers::onEvent);
    events.add(podHandlers::onEvent);
    handlers.start();
    serf.reportProblemsIf(() -> !handlers.failures().isEmpty() || podHandlers.hasProblems());
    events.subscribeTo(serf.events());
    rawEvents.subscribeTo(serf.rawEvents());
  }

  static String textOf(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.Members members -> members.kind().text();
      case ClusterEvent.User user -> "user-event: " + user.name();
      case ClusterEvent.Query query -> "query: " + query.name();
    };
  }

  /** The member itself, for operations to which the agent adds nothing. */
  public Serf serf() {
    return serf;
  }

  public EventHandlers handlers() {
    return handlers;
  }

  public PodHandlers podHandlers() {
    return podHandlers;
  }

  /** The coalesced events, which handlers also receive. */
  public EventFanout events() {
    return events;
  }

  /** The events without coalescing. */
  public EventFanout rawEvents() {
    return rawEvents;
  }

  /** Joins the addresses and returns how many responded. Blocks, and throws if none responded. */
  public int join(Collection<String> addresses, boolean replay) {
    log.log(
        Level.INFO,
        () -> "agent: joining: [%s] replay: %s".formatted(String.join(" ", addresses), replay));
    try {
      int contacted = serf.join(addresses, replay);
      log.log(Level.INFO, () -> "agent: joined: " + contacted + " nodes");
      joinState.onJoined();
      return contacted;
    } catch (SwimException | SerfException e) {
      log.log(Level.WARN, () -> "agent: error joining: " + e.getMessage());
      joinState.onJoinFailed();
      throw e;
    }
  }

  /** Like {@link #join}, but the member keeps looking for the seeds that did not answer. */
  public int joinSeeds(Collection<String> seeds, boolean replay) {
    int contacted = join(seeds, replay);
    serf.addSeeds(seeds, replay);
    return contacted;
  }

  /** Describes a failed operation for the user. Unexpected exceptions are reported as bugs. */
  public static String reasonOf(Throwable e) {
    return e instanceof SwimException || e instanceof SerfException
        ? String.valueOf(e.getMessage())
        : "Internal error, please report it: " + e;
  }

  /** Blocks until the leave has been broadcast and has had time to propagate. */
  public void leave() {
    log.log(Level.INFO, () -> "agent: requesting graceful leave from Serf");
    serf.leave();
  }

  public void forceLeave(String name, boolean prune) {
    log.log(
        Level.INFO,
        () -> "agent: Force leaving node%s: %s".formatted(prune ? " (prune)" : "", name));
    serf.forceLeave(name, prune);
  }

  /** Sends a user event without blocking; see {@link Serf#userEventAsync}. */
  public CompletableFuture<Long> userEvent(String name, byte[] payload, boolean coalesce) {
    log.log(
        Level.DEBUG,
        () ->
            "agent: Requesting user event send: %s. Coalesced: %s. Payload: %d bytes"
                .formatted(name, coalesce, payload.length));
    CompletableFuture<Long> accepted = serf.userEventAsync(name, payload, coalesce);
    var _ =
        accepted.whenComplete(
            (_, e) -> {
              if (e != null) {
                logFailure("send user event", e);
              }
            });
    return accepted;
  }

  /**
   * Sends a user event to selected members.
   *
   * @throws SerfException if the event is too large or its name is reserved by Serf
   */
  public Query userEvent(String name, byte[] payload, QueryParams target) {
    log.log(
        Level.DEBUG,
        () ->
            "agent: Requesting user event send to some members: %s. Payload: %d bytes"
                .formatted(name, payload.length));
    try {
      return serf.userEvent(name, payload, target);
    } catch (SwimException | SerfException e) {
      logFailure("send user event", e);
      throw e;
    }
  }

  /**
   * @throws SerfException if the name is reserved by Serf, except for a ping without a payload
   */
  public Query query(String name, byte[] payload, QueryParams params) {
    log.log(
        Level.DEBUG,
        () ->
            "agent: Requesting query send: %s. Payload: %d bytes".formatted(name, payload.length));
    try {
      return serf.query(name, payload, params);
    } catch (SwimException | SerfException e) {
      logFailure("start user query", e);
      throw e;
    }
  }

  private void logFailure(String operation, Throwable e) {
    log.log(Level.WARN, () -> "agent: failed to %s: %s".formatted(operation, e.getMessage()));
  }

  /** Deletes some tags and then sets others; all other tags are kept. Blocks. */
  public synchronized void changeTags(Collection<String> delete, Map<String, String> set) {
    var tags = new HashMap<>(serf.localMember().tags());
    tags.keySet().removeAll(delete);
    tags.putAll(set);
    replaceTags(tags);
  }

  /** Replaces all tags, and rewrites the tags file if there is one. Blocks. */
  private synchronized void replaceTags(Map<String, String> tags) {
    tagsFile.ifPresent(file -> file.write(tags));
    try {
      serf.setTags(tags);
    } catch (SwimException | SerfException e) {
      // The member keeps its old tags if the new ones are too long, but has the new tags if only
      // the broadcast timed out. In both cases the file must match the member.
      tagsFile.ifPresent(file -> file.write(serf.localMember().tags()));
      throw e;
    }
  }

  /** Replaces the handlers and, unless there is a tags file, the tags. Blocks. */
  public void reload(AgentConfig config) {
    handlers.replace(config.handlers());
    if (tagsFile.isEmpty() && !serf.localMember().tags().equals(config.tags())) {
      replaceTags(config.tags());
    }
  }

  public JoinState joinState() {
    return joinState;
  }

  /** Whether the agent has found its cluster at least once; see {@link JoinState}. */
  public boolean hasJoined() {
    return joinState.hasJoined(serf);
  }

  public boolean isAlive() {
    return serf.state() == SerfState.ALIVE;
  }

  /** Stops the agent immediately. Call {@link #leave()} first for a graceful shutdown. */
  @Override
  public void close() {
    log.log(Level.INFO, () -> "agent: requesting serf shutdown");
    serf.close();
    podHandlers.close();
    log.log(Level.INFO, () -> "agent: shutdown complete");
  }
}
