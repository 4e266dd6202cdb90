package io.kserf.daemon.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The values that one source sets, or several merged sources. Immutable. */
public final class Settings {
  static final Settings NONE = new Settings(Map.of());

  private final Map<Setting<?>, Object> values;

  private Settings(Map<Setting<?>, Object> values) {
    this.values = values;
  }

  /** Returns the configured value, or the default if the value is missing or empty. */
  public <T> T get(Setting<T> setting) {
    return values.containsKey(setting)
        ? setting.type().merge().apply(setting.defaultValue(), given(setting))
        : setting.defaultValue();
  }

  /** Whether the configured value differs from the default. */
  public boolean has(Setting<?> setting) {
    return !setting.defaultValue().equals(get(setting));
  }

  @SuppressWarnings("unchecked") // Only `with` adds values, and it checks their types.
  private <T> T given(Setting<T> setting) {
    return (T) Objects.requireNonNull(values.get(setting));
  }

  /** Merges a later value of one setting, following the merge rule of its type. */
  <T> Settings with(Setting<T> setting, T later) {
    var merged = new HashMap<>(values);
    merged.merge(setting, later, (_, _) -> setting.type().merge().apply(given(setting), later));
    return new Settings(merged);
  }

  /** Merges all values of a later source. */
  Settings with(Settings later) {
    Settings merged = this;
    for (Setting<?> setting : later.values.keySet()) {
      merged = merged.withFrom(later, setting);
    }
    return merged;
  }

  private <T> Settings withFrom(Settings later, Setting<T> setting) {
    return with(setting, later.given(setting));
  }
}
