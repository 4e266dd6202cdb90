package io.kserf.daemon.agent;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.daemon.handler.EventHandlers;
import io.kserf.node.address.HostName;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.spectator.Spectator;
import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimException;
import io.kserf.swim.Telemetry;
import io.kserf.swim.msgpack.GoString;

/** Runs event handlers for a cluster without joining it. */
public final class SpectatingAgent implements AutoCloseable {
  private static final int MAX_LOGGED_NAMES = 10;

  private final Spectator spectator;
  private final EventHandlers handlers;
  private final Log log;

  private SpectatingAgent(Spectator spectator, EventHandlers handlers, Log log) {
    this.spectator = spectator;
    this.handlers = handlers;
    this.log = log;
  }

  /**
   * @throws AgentException if the agent cannot start, for example because no member responds
   */
  public static SpectatingAgent start(AgentConfig config, Log log, Telemetry telemetry) {
    SerfMember self = self(config);
    try {
      var spectator =
          Spectator.start(
              SpectatorSetup.config(
                  config.get(Setting.SPECTATE),
                  config.get(Setting.ENCRYPT_KEY),
                  config.get(Setting.KEYRING_FILE),
                  config.get(Setting.LABEL),
                  log));
      var handlers = new EventHandlers(config.handlers(), () -> self, log, telemetry);
      var agent = new SpectatingAgent(spectator, handlers, log);
      handlers.start();
      var events = new EventFanout("spectated", log);
      events.add(agent::onEvent);
      events.subscribeTo(spectator.events());
      return agent;
    } catch (SerfException | SwimException e) {
      throw AgentException.spectator(String.valueOf(e.getMessage()));
    }
  }

  /** The member that handlers see in the {@code SERF_SELF_*} variables. */
  private static SerfMember self(AgentConfig config) {
    String name = config.get(Setting.NODE_NAME);
    return new SerfMember(
        name.isEmpty() ? HostName.local().orElse("") : name,
        Address.ipv4(0, 0, 0, 0, 0),
        config.tags(),
        MemberStatus.ALIVE,
        FailureCause.UNKNOWN,
        new SerfMember.Versions(0, 0, 0, 0, 0, 0));
  }

  private void onEvent(ClusterEvent event) {
    log.log(Level.INFO, () -> "agent: Received event: " + text(event));
    handlers.onEvent(event instanceof ClusterEvent.User user ? withoutWrapping(user) : event);
  }

  /** Includes the member names, because no other log line of a spectator shows them. */
  private static String text(ClusterEvent event) {
    if (event instanceof ClusterEvent.Members(var kind, var members)) {
      return members.size() > MAX_LOGGED_NAMES
          ? "%s: %d members".formatted(kind.text(), members.size())
          : kind.text() + ": " + String.join(", ", members.stream().map(SerfMember::name).toList());
    }
    return Agent.textOf(event);
  }

  /** Unwraps a Consul event, so that handlers receive the payload that the Consul user sent. */
  private static ClusterEvent withoutWrapping(ClusterEvent.User event) {
    return ConsulEvent.of(event.name(), event.payload())
        .map(
            consul ->
                new ClusterEvent.User(
                    event.lamportTime(),
                    event.name(),
                    GoString.encode(consul.payload()),
                    event.coalesce()))
        .orElse(event);
  }

  /** Replaces the handlers, which are the only setting that can be reloaded. */
  public void reload(AgentConfig config) {
    handlers.replace(config.handlers());
  }

  @Override
  public void close() {
    spectator.close();
  }
}
