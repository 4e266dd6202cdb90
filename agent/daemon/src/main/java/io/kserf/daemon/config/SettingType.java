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
 * What values a setting takes: how it reads them from JSON and from a flag, and how a later value
 * is merged with an earlier one.
 *
 * @param goName the name of the type in Serf's error texts
 * @param fromJson reads a parsed JSON value; throws {@link ClassCastException} for a wrong type
 * @param fromFlag reads the text after a flag
 * @param merge combines the earlier value and the later one
 */
record SettingType<T>(
    String goName,
    Function<Object, T> fromJson,
    Function<String, T> fromFlag,
    BinaryOperator<T> merge) {

  /** Replaced unless the later text is empty. */
  static final SettingType<String> TEXT =
      new SettingType<>("string", String.class::cast, text -> text, (a, b) -> b.isEmpty() ? a : b);

  /** Once true, stays true. */
  static final SettingType<Boolean> TOGGLE =
      new SettingType<>("bool", Boolean.class::cast, Boolean::valueOf, Boolean::logicalOr);

  /** Replaced unless the later number is zero. */
  static final SettingType<Integer> NUMBER =
      new SettingType<>("int", SettingType::intOf, GoFlags::number, (a, b) -> b == 0 ? a : b);

  /** Replaced if the later number is above zero; Serf's flag is -1 where it is not given. */
  static final SettingType<Integer> VERSION =
      new SettingType<>("int", SettingType::intOf, GoFlags::number, (a, b) -> b > 0 ? b : a);

  /** A Go duration; replaced unless the later one is zero. */
  static final SettingType<Duration> DURATION =
      new SettingType<>(
          "string",
          json -> durationOf((String) json, ""),
          flag -> durationOf(flag, "Error: "),
          (a, b) -> b.isZero() ? a : b);

  /** Each value is appended. */
  static final SettingType<List<String>> TEXTS =
      new SettingType<>("slice", SettingType::textsOf, List::of, SettingType::concatenate);

  /** Replaced key by key; a flag has the form {@code key=value}. */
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

  /** An empty text counts as not given: a script's variable may not be set. */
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

  /** As in Serf, null counts as an empty text. */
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
