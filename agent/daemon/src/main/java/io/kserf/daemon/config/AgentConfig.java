package io.kserf.daemon.config;

import io.kserf.daemon.handler.EventHandler;
import io.kserf.daemon.log.Facility;
import io.kserf.daemon.log.LogFormat;
import io.kserf.serf.SerfException;
import io.kserf.serf.keys.KeyText;
import io.kserf.swim.Log;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The agent's configuration from the command line and files, validated as far as possible without
 * opening sockets or files.
 *
 * @param settings all values; the other components are parsed from them
 * @param tags the configured tags, including the deprecated role
 * @param handlers the event handlers, scripts first, each with its timeout
 * @param bind the address to listen at for gossip: host and optional port
 * @param http the address that serves health and metrics, if enabled
 * @param notes warnings and notes to print before the start, in order
 */
public record AgentConfig(
    Settings settings,
    Map<String, String> tags,
    List<EventHandler> handlers,
    Log.Level logLevel,
    LogFormat logFormat,
    String bind,
    RpcConfig rpc,
    Optional<Endpoint> http,
    List<Note> notes) {
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

  /**
   * Settings that users might expect to work with {@code -spectate}, but that apply only to
   * members.
   */
  private static final List<Setting<?>> OF_MEMBERS_ONLY =
      List.of(
          Setting.START_JOIN,
          Setting.RETRY_JOIN,
          Setting.DISCOVER,
          Setting.SNAPSHOT_PATH,
          Setting.HTTP_ADDR,
          Setting.RPC_ADDR,
          Setting.RPC_SOCKET);

  /**
   * Reads the command line and the files that it names.
   *
   * @param words the arguments after {@code agent}
   * @throws io.kserf.daemon.flags.GoFlags.BadFlagException if an argument is invalid
   * @throws ConfigException if the configuration is invalid
   */
  public static AgentConfig read(List<String> words, Map<String, String> environment) {
    AgentArguments arguments = AgentArguments.parse(words);
    Settings given = ConfigFiles.read(arguments.files()).with(arguments.settings());
    var notes = new ArrayList<Note>();
    try {
      return of(given, environment, notes);
    } catch (ConfigException e) {
      throw e.withNotes(notes);
    }
  }

  private static AgentConfig of(Settings given, Map<String, String> environment, List<Note> notes) {
    Map<String, String> tags = tagsOf(given, notes);
    Settings settings = withMinimum(given, Setting.RETRY_INTERVAL, "RetryInterval", notes);
    settings = withMinimum(settings, Setting.BROADCAST_TIMEOUT, "BroadcastTimeout", notes);
    String bind = BindAddress.of(settings, notes);
    BindAddress.checkDiscoveryInterface(settings);
    warnAboutUnusedSettings(settings, notes);
    List<EventHandler> handlers = HandlerDecoder.decode(settings, environment);
    checkKey(settings.get(Setting.ENCRYPT_KEY));
    Log.Level logLevel = parseLogLevel(settings.get(Setting.LOG_LEVEL));
    String profile = settings.get(Setting.PROFILE);
    if (!Setting.PROFILE.completionCandidates().words().contains(profile)) {
      throw new ConfigException("Unknown profile: " + profile);
    }
    if (settings.get(Setting.GOSSIP_EXTRA_BYTES) < 0) {
      throw new ConfigException("gossip_extra_bytes must not be negative");
    }
    // These three are parsed again when they are used, but an invalid value must prevent the start.
    facility(settings);
    endpoint(Setting.STATSITE_ADDR, settings);
    endpoint(Setting.STATSD_ADDR, settings);
    RpcConfig rpc = RpcConfig.of(settings, environment, notes);
    Optional<Endpoint> http = endpoint(Setting.HTTP_ADDR, settings);
    return new AgentConfig(
        settings,
        tags,
        handlers,
        logLevel,
        parseLogFormat(settings.get(Setting.LOG_FORMAT), environment),
        bind,
        rpc,
        http,
        List.copyOf(notes));
  }

  public <T> T get(Setting<T> setting) {
    return settings.get(setting);
  }

  /** Parses an address setting, or returns empty if it is not set. */
  public Optional<Endpoint> endpoint(Setting<String> setting) {
    return endpoint(setting, settings);
  }

  private static Optional<Endpoint> endpoint(Setting<String> setting, Settings settings) {
    return Optional.of(settings.get(setting))
        .filter(text -> !text.isEmpty())
        .map(text -> Endpoint.parse(setting.toString(), text));
  }

  /** The syslog facility, if syslog is enabled. */
  public Optional<Facility> syslog() {
    return facility(settings);
  }

  private static Optional<Facility> facility(Settings settings) {
    if (!settings.get(Setting.ENABLE_SYSLOG)) {
      return Optional.empty();
    }
    String name = settings.get(Setting.SYSLOG_FACILITY).toUpperCase(Locale.ROOT);
    try {
      return Optional.of(Facility.valueOf(name));
    } catch (IllegalArgumentException e) {
      throw new ConfigException("Syslog setup failed: invalid syslog facility: " + name);
    }
  }

  /** Whether to compress messages. As in Serf, only the flag can turn it off. */
  public boolean compression() {
    return !get(Setting.DISABLE_COMPRESSION);
  }

  /** Parses a log level, ignoring case. */
  public static Log.Level parseLogLevel(String text) {
    String level = text.toUpperCase(Locale.ROOT);
    try {
      return Log.Level.valueOf(level);
    } catch (IllegalArgumentException e) {
      throw new ConfigException(
          "Invalid log level: %s. Valid log levels are: [TRACE DEBUG INFO WARN ERR]"
              .formatted(level));
    }
  }

  /** The default log format: JSON in a pod, where a program reads the log; otherwise text. */
  public static LogFormat defaultLogFormat(Map<String, String> environment) {
    return Kubernetes.isPod(environment) ? LogFormat.JSON : LogFormat.TEXT;
  }

  /** The log format for errors in configuration files. Only the flags can set it. */
  public static LogFormat logFormatOfFlags(List<String> words, Map<String, String> environment) {
    return parseLogFormat(
        AgentArguments.parse(words).settings().get(Setting.LOG_FORMAT), environment);
  }

  private static LogFormat parseLogFormat(String text, Map<String, String> environment) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "" -> defaultLogFormat(environment);
      case "text" -> LogFormat.TEXT;
      case "json" -> LogFormat.JSON;
      default -> throw new ConfigException("log_format '%s' must be text or json".formatted(text));
    };
  }

  /** Checks only the base64 text. The library checks the length. */
  private static void checkKey(String base64) {
    try {
      KeyText.decode(base64);
    } catch (SerfException e) {
      throw new ConfigException("Invalid encryption key: " + e.getMessage());
    }
  }

  private static Settings withMinimum(
      Settings settings, Setting<Duration> setting, String name, List<Note> notes) {
    if (settings.get(setting).compareTo(MIN_INTERVAL) >= 0) {
      return settings;
    }
    notes.add(Note.warning("Warning: '%s' is too low. Setting to 1s".formatted(name)));
    return settings.with(setting, MIN_INTERVAL);
  }

  private static Map<String, String> tagsOf(Settings settings, List<Note> notes) {
    var tags = new LinkedHashMap<>(settings.get(Setting.TAGS));
    if (settings.has(Setting.ROLE)) {
      notes.add(Note.warning("Deprecation warning: 'Role' has been replaced with 'Tags'"));
      tags.put("role", settings.get(Setting.ROLE));
    }
    return tags;
  }

  private static void warnAboutUnusedSettings(Settings settings, List<Note> notes) {
    if (settings.has(Setting.REJOIN_AFTER_LEAVE) && !settings.has(Setting.SNAPSHOT_PATH)) {
      notes.add(Note.warning("Warning: 'RejoinAfterLeave' enabled without snapshot file"));
    }
    if (settings.has(Setting.SPECTATE)) {
      for (Setting<?> unused : OF_MEMBERS_ONLY) {
        if (settings.has(unused)) {
          notes.add(Note.warning("Warning: '%s' has no effect with '-spectate'".formatted(unused)));
        }
      }
    }
    for (Setting<?> mdns : List.of(Setting.MDNS_DISABLE_IPV4, Setting.MDNS_DISABLE_IPV6)) {
      if (settings.has(mdns) && !settings.has(Setting.DISCOVER)) {
        notes.add(Note.warning("Warning: '%s' has no effect without '-discover'".formatted(mdns)));
      }
    }
  }
}
