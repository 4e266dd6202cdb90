package io.kserf.daemon.config;

import io.kserf.daemon.flags.GoDuration;
import io.kserf.daemon.flags.GoFlags;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The type of a setting: how its values are parsed and merged.
 *
 * @param goName the name of the type in Serf's error messages
 * @param fromJson converts a parsed JSON value; throws {@link ClassCastException} for a wrong type
 * @param fromFlag parses the value of a flag
 * @param merge combines an earlier value with a later one
 */
record SettingType<T>(
    String goName,
    Function<Object, T> fromJson,
    Function<String, T> fromFlag,
    BinaryOperator<T> merge) {

  /** A later value wins unless it is empty. */
  static final SettingType<String> TEXT =
      new SettingType<>("string", String.class::cast, text -> text, (a, b) -> b.isEmpty() ? a : b);

  /** A later value cannot turn the setting off. */
  static final SettingType<Boolean> TOGGLE =
      new SettingType<>("bool", Boolean.class::cast, Boolean::valueOf, Boolean::logicalOr);

  /** A later value wins unless it is zero. */
  static final SettingType<Integer> NUMBER =
      new SettingType<>("int", SettingType::intOf, GoFlags::number, (a, b) -> b == 0 ? a : b);

  /** A later value wins if it is positive. Serf's flag defaults to -1. */
  static final SettingType<Integer> VERSION =
      new SettingType<>("int", SettingType::intOf, GoFlags::number, (a, b) -> b > 0 ? b : a);

  /** A Go duration. A later value wins unless it is zero. */
  static final SettingType<Duration> DURATION =
      new SettingType<>(
          "string",
          json -> durationOf((String) json, ""),
          flag -> durationOf(flag, "Error: "),
          (a, b) -> b.isZero() ? a : b);

  /** Each value is appended. */
  static final SettingType<List<String>> TEXTS =
      new SettingType<>("slice", SettingType::textsOf, List::of, SettingType::concatenate);

  /** Tags are merged by key. A flag has the form {@code key=value}. */
  static final SettingType<Map<String, String>> TAGS =
      new SettingType<>(
          "map[string]string", SettingType::tagsOf, SettingType::tagOf, SettingType::mergeTags);

  /**
   * Each value is appended; a flag takes one object in JSON. {@link HandlerDecoder} checks the
   * keys.
   */
  static final SettingType<List<Map<?, ?>>> OBJECTS =
      new SettingType<>(
          "slice",
          SettingType::objectsOf,
          flag -> List.of(JsonReader.parseObject(flag)),
          SettingType::concatenate);

  /** An empty string counts as not set, because it may come from an unset shell variable. */
  private static Duration durationOf(String text, String errorPrefix) {
    try {
      return text.isEmpty() ? Duration.ZERO : GoDuration.parse(text);
    } catch (IllegalArgumentException e) {
      throw new ConfigException(errorPrefix + e.getMessage());
    }
  }

  private static Integer intOf(Object json) {
    if (json instanceof Number number && number.doubleValue() == number.intValue()) {
      return number.intValue();
    }
    throw new ClassCastException();
  }

  private static List<String> textsOf(Object json) {
    return ((List<?>) json).stream().map(SettingType::textOf).toList();
  }

  /** As in Serf, null counts as an empty string. */
  private static String textOf(@Nullable Object json) {
    return json == null ? "" : (String) json;
  }

  private static List<Map<?, ?>> objectsOf(Object json) {
    return ((List<?>) json).stream().<Map<?, ?>>map(SettingType::objectOf).toList();
  }

  private static Map<?, ?> objectOf(@Nullable Object json) {
    if (json instanceof Map<?, ?> object) {
      return object;
    }
    throw new ClassCastException();
  }

  private static <E> List<E> concatenate(List<E> earlier, List<E> later) {
    return Stream.concat(earlier.stream(), later.stream()).toList();
  }

  private static Map<String, String> tagsOf(Object json) {
    var tags = new LinkedHashMap<String, String>();
    ((Map<?, ?>) json).forEach((key, value) -> tags.put((String) key, textOf(value)));
    return tags;
  }

  private static Map<String, String> tagOf(String flag) {
    int equals = flag.indexOf('=');
    if (equals < 1) {
      throw new ConfigException("Error: Invalid tag: '" + flag + "'");
    }
    return Map.of(flag.substring(0, equals), flag.substring(equals + 1));
  }

  private static Map<String, String> mergeTags(
      Map<String, String> earlier, Map<String, String> later) {
    var all = new LinkedHashMap<>(earlier);
    all.putAll(later);
    return all;
  }
}
