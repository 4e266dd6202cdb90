package io.kserf.daemon.config;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts one JSON object to settings. Keys are case-insensitive. Unknown keys and wrong types are
 * reported together, using Serf's wording.
 */
final class SettingsDecoder {
  private static final String MDNS = "mdns";

  private static final Map<String, Setting<?>> BY_KEY =
      Setting.ALL.stream()
          .filter(setting -> !setting.key().isEmpty())
          .collect(Collectors.toUnmodifiableMap(Setting::key, setting -> setting));

  /**
   * Errors by the position of their settings in {@link Setting#ALL}: Serf reports them in this
   * order.
   */
  private final SortedMap<Integer, List<String>> errors = new TreeMap<>();

  private Settings settings = Settings.NONE;

  private SettingsDecoder() {}

  /**
   * @throws ConfigException if a key is unknown or a value has the wrong type
   */
  static Settings decode(@Nullable Object json) {
    var decoder = new SettingsDecoder();
    if (json instanceof Map<?, ?> object) {
      decoder.decodeObject("", object);
    } else if (json != null) {
      throw new ConfigException(TypeMismatch.notAMap("", json));
    }
    if (!decoder.errors.isEmpty()) {
      throw new ConfigException(
          decoder.errors.values().stream()
              .flatMap(List::stream)
              .collect(joining("\n", "decoding failed due to the following error(s):\n\n", "")));
    }
    return decoder.settings;
  }

  private void decodeObject(String path, Map<?, ?> object) {
    var unknown = new ArrayList<String>();
    for (Map.Entry<?, ?> entry : object.entrySet()) {
      String name = (String) entry.getKey();
      String key = (path.isEmpty() ? "" : path + ".") + name.toLowerCase(Locale.ROOT);
      Object value = entry.getValue();
      Setting<?> setting = BY_KEY.get(key);
      if (setting != null) {
        decodeValue(setting, value);
      } else if (!key.equals(MDNS)) {
        unknown.add(name);
      } else if (value instanceof Map<?, ?> nested) {
        decodeObject(MDNS, nested);
      } else if (value != null) {
        addErrors(
            errorPosition(Setting.MDNS_INTERFACE), List.of(TypeMismatch.notAMap(MDNS, value)));
      }
    }
    if (!unknown.isEmpty()) {
      unknown.sort(null);
      boolean isRoot = path.isEmpty();
      addErrors(
          isRoot ? Integer.MAX_VALUE : errorPosition(Setting.MDNS_DISABLE_IPV6) + 1,
          List.of(
              "'%s' has invalid keys: %s"
                  .formatted(isRoot ? "agent.Config" : path, String.join(", ", unknown))));
    }
  }

  /** Leaves room for errors about a whole object after its last setting. */
  private static int errorPosition(Setting<?> setting) {
    return 2 * Setting.ALL.indexOf(setting);
  }

  private void addErrors(int position, List<String> texts) {
    errors.computeIfAbsent(position, any -> new ArrayList<>()).addAll(texts);
  }

  private <T> void decodeValue(Setting<T> setting, @Nullable Object value) {
    if (value == null) {
      return;
    }
    try {
      settings = settings.with(setting, setting.type().fromJson().apply(value));
    } catch (ClassCastException e) {
      addErrors(errorPosition(setting), TypeMismatch.explain(setting, value));
    }
  }
}
