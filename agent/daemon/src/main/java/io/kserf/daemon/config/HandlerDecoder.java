package io.kserf.daemon.config;

import io.kserf.daemon.flags.GoDuration;
import io.kserf.daemon.handler.Action;
import io.kserf.daemon.handler.EventHandler;
import io.kserf.daemon.handler.HookHeaders;
import io.kserf.webhook.HttpTarget;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decodes the event handlers: first Serf's {@code event_handlers}, then the objects in {@code
 * handlers}. Each object has exactly one of {@code script}, {@code exec} and {@code http}, and
 * optionally a filter list in {@code on} and a {@code timeout}. Error messages never contain
 * secrets.
 */
final class HandlerDecoder {
  /**
   * The default for webhooks, so that a hanging server cannot block other handlers indefinitely.
   */
  private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(10);

  private static final Set<String> ACTION_KEYS = Set.of("script", "exec", "http");
  private static final Set<String> HTTP_KEYS = Set.of("headers", "headers_file", "ca");

  private final Map<?, ?> object;
  private final String where;

  private HandlerDecoder(Map<?, ?> object, String where) {
    this.object = object;
    this.where = where;
  }

  /**
   * @throws ConfigException if a handler is invalid; the message names the handler
   */
  static List<EventHandler> decode(Settings settings, Map<String, String> environment) {
    Duration timeout = settings.get(Setting.HANDLER_TIMEOUT);
    if (timeout.isNegative()) {
      throw new ConfigException("handler_timeout must be 0 or more");
    }
    var handlers = new ArrayList<EventHandler>();
    try {
      for (String specification : settings.get(Setting.EVENT_HANDLERS)) {
        handlers.addAll(EventHandler.ofScript(specification, timeout));
      }
      List<Map<?, ?>> objects = settings.get(Setting.HANDLERS);
      for (int i = 0; i < objects.size(); i++) {
        handlers.addAll(new HandlerDecoder(objects.get(i), "handlers[" + i + "]").decode(timeout));
      }
    } catch (IllegalArgumentException e) {
      throw new ConfigException(String.valueOf(e.getMessage()));
    }
    if (Kubernetes.isPod(environment) && !settings.get(Setting.ENABLE_SCRIPTS)) {
      rejectScripts(handlers);
    }
    return handlers;
  }

  /**
   * Scripts in a pod are rarely intended: the container has few programs to run, and anyone who can
   * edit the configuration would get a shell.
   */
  private static void rejectScripts(List<EventHandler> handlers) {
    for (EventHandler handler : handlers) {
      if (handler.action() instanceof Action.Script) {
        throw new ConfigException(
            handler
                + ": scripts are disabled in Kubernetes: set -enable-scripts, or use an exec or http handler");
      }
    }
  }

  private List<EventHandler> decode(Duration defaultTimeout) {
    rejectInvalidKeys();
    String on = optionalText("on").orElse("");
    Action action = action();
    Duration actionTimeout =
        defaultTimeout.isZero() && action instanceof Action.Webhook ? HTTP_TIMEOUT : defaultTimeout;
    return EventHandler.ofFilters(on, action, timeout(actionTimeout));
  }

  private void rejectInvalidKeys() {
    var unknown = new TreeSet<String>();
    for (Object key : object.keySet()) {
      String name = String.valueOf(key);
      if (!name.equals("on") && !name.equals("timeout") && !ACTION_KEYS.contains(name)) {
        if (!HTTP_KEYS.contains(name)) {
          unknown.add(name);
        } else if (!object.containsKey("http")) {
          throw invalid("'%s' is for 'http' only".formatted(name));
        }
      }
    }
    if (!unknown.isEmpty()) {
      throw invalid("invalid keys: " + String.join(", ", unknown));
    }
  }

  private Action action() {
    List<String> given = ACTION_KEYS.stream().filter(object::containsKey).toList();
    if (given.size() != 1) {
      throw invalid("set exactly one of 'script', 'exec' and 'http'");
    }
    return switch (given.getFirst()) {
      case "script" -> new Action.Script(requiredText("script"));
      case "exec" -> new Action.Exec(command());
      default -> webhook();
    };
  }

  private List<String> command() {
    return JsonReader.stringList(object.get("exec"))
        .filter(words -> !words.isEmpty() && !words.getFirst().isEmpty())
        .orElseThrow(
            () -> invalid("'exec' must be a list of strings: the program and its arguments"));
  }

  private Action webhook() {
    return new Action.Webhook(
        uri(requiredText("http")),
        headers(),
        optionalText("headers_file").map(Path::of),
        optionalText("ca").map(Path::of));
  }

  private URI uri(String text) {
    URI uri;
    try {
      uri = new URI(text);
    } catch (URISyntaxException e) {
      throw invalid("'http' is not a valid URL");
    }
    boolean isHttp = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
    if (!isHttp || HttpTarget.host(uri).isEmpty()) {
      throw invalid("'http' must be a URL, such as https://host/hook");
    }
    if (uri.getRawUserInfo() != null) {
      throw invalid(
          "'http' must not contain credentials: put an Authorization header in headers_file");
    }
    if (object.containsKey("ca") && !"https".equals(uri.getScheme())) {
      throw invalid("'ca' is for https only");
    }
    return uri;
  }

  private Map<String, String> headers() {
    Object given = object.containsKey("headers") ? object.get("headers") : Map.of();
    Map<String, String> headers =
        JsonReader.stringMap(given)
            .orElseThrow(() -> invalid("'headers' must be an object of strings"));
    try {
      headers.forEach(HookHeaders::validate);
    } catch (IllegalArgumentException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
    return headers;
  }

  private Duration timeout(Duration defaultTimeout) {
    Optional<String> text = optionalText("timeout");
    if (text.isEmpty()) {
      return defaultTimeout;
    }
    try {
      Duration timeout = GoDuration.parse(text.get());
      if (timeout.isPositive()) {
        return timeout;
      }
    } catch (IllegalArgumentException e) {
      throw invalid("'timeout': " + e.getMessage());
    }
    throw invalid("'timeout' must be greater than 0");
  }

  private String requiredText(String key) {
    return optionalText(key)
        .filter(text -> !text.isEmpty())
        .orElseThrow(() -> invalid("'" + key + "' must not be empty"));
  }

  private Optional<String> optionalText(String key) {
    return switch (object.get(key)) {
      case null -> Optional.empty();
      case String text -> Optional.of(text);
      default -> throw invalid("'" + key + "' must be a string");
    };
  }

  private ConfigException invalid(String why) {
    return new ConfigException(where + ": " + why);
  }
}
