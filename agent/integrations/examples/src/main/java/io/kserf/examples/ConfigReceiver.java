package io.kserf.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Applies the settings that a {@link ConfigSender} sends.
 *
 * <p>The receiver does not check tags, because a query is only delivered to members whose tags
 * match. It does validate the payload, because any member of the cluster can send a query.
 */
public final class ConfigReceiver {
  private static final System.Logger LOG = System.getLogger(ConfigReceiver.class.getName());

  private final Map<String, String> settings;

  private ConfigReceiver(Map<String, String> initial) {
    settings = new ConcurrentHashMap<>(initial);
  }

  /**
   * Starts applying the settings that {@code serf} receives.
   *
   * @param initial every known setting and its initial value. Unknown settings are rejected
   */
  public static ConfigReceiver start(Serf serf, Map<String, String> initial) {
    var receiver = new ConfigReceiver(initial);
    serf.events().subscribe(receiver::onEvent);
    return receiver;
  }

  /** Returns the current value, or an empty string. The value can change at any time. */
  public String setting(String key) {
    return settings.getOrDefault(key, "");
  }

  private void onEvent(ClusterEvent event) {
    if (event instanceof ClusterEvent.Query query && query.name().equals(ConfigSender.QUERY)) {
      String answer = apply(new String(query.payload(), UTF_8));
      try {
        query.respond(answer.getBytes(UTF_8));
      } catch (SerfException e) {
        // The deadline has passed. The change is applied, but the sender reports this member as
        // missing.
        LOG.log(
            Level.WARNING, "{0}, but the answer could not be sent: {1}", answer, e.getMessage());
      }
    }
  }

  private String apply(String change) {
    int equals = change.indexOf('=');
    String key = equals < 0 ? change : change.substring(0, equals);
    if (equals < 0 || !settings.containsKey(key)) {
      return "rejected: there is no setting '" + key + "'";
    }
    settings.put(key, change.substring(equals + 1));
    return "applied " + change;
  }

  /** Runs a production member with one setting. Arguments: {@code NAME BIND SEED}. */
  public static void main(String[] args) {
    SerfConfig config = SerfConfig.lan().name(args[0]).bind(args[1]).tag("env", "prod");
    try (Serf serf = Serf.create(config)) {
      start(serf, Map.of("log_level", "info"));
      serf.join(List.of(args[2]));
      serf.awaitStop();
    }
  }
}
