package io.kserf.daemon.config;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the first JSON value in a text into maps, lists, strings, numbers, booleans and null.
 * Jackson's data binding would double the agent's start time.
 */
public final class JsonReader {
  /** Matches a source position in Jackson's error messages. */
  private static final Pattern POSITION = Pattern.compile("\\[Source: [^;]*; ([^\\]]*)]");

  /**
   * Matches an unquoted word in Jackson's error messages. The word is hidden because it may be a
   * secret key.
   */
  private static final Pattern UNQUOTED_WORD = Pattern.compile("^Unrecognized token '[^']*'");

  private JsonReader() {}

  public static @Nullable Object parse(byte[] text) throws JsonProcessingException {
    try (JsonParser parser = new JsonFactory().createParser(text)) {
      JsonToken first = parser.nextToken();
      if (first == null) {
        throw new JsonEOFException(parser, JsonToken.NOT_AVAILABLE, "EOF");
      }
      return value(parser);
    } catch (JsonProcessingException e) {
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Reading from a byte array cannot fail.
    }
  }

  /** Returns a parsed value as a list, or empty if it is not an array of strings. */
  public static Optional<List<String>> stringList(@Nullable Object json) {
    return json instanceof List<?> list && list.stream().allMatch(String.class::isInstance)
        ? Optional.of(list.stream().map(String.class::cast).toList())
        : Optional.empty();
  }

  /** Returns a parsed value as a map, or empty if it is not an object of strings. */
  @SuppressWarnings("unchecked") // JSON keys are always strings.
  public static Optional<Map<String, String>> stringMap(@Nullable Object json) {
    return json instanceof Map<?, ?> map && map.values().stream().allMatch(String.class::isInstance)
        ? Optional.of((Map<String, String>) map)
        : Optional.empty();
  }

  /**
   * Parses the value of a flag.
   *
   * @throws IllegalArgumentException if the value is not a JSON object
   */
  static Map<?, ?> parseObject(String flag) {
    try {
      if (parse(flag.getBytes(StandardCharsets.UTF_8)) instanceof Map<?, ?> object) {
        return object;
      }
      throw new IllegalArgumentException("expected a JSON object");
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("invalid JSON: " + explain(e), e);
    }
  }

  /**
   * Describes a syntax error and its position in one line. Uses Go's wording for truncated input.
   */
  public static String explain(JsonProcessingException e) {
    if (e instanceof JsonEOFException) {
      return e.getOriginalMessage().equals("EOF") ? "EOF" : "unexpected EOF";
    }
    var where = e.getLocation();
    return "line %d, column %d: %s"
        .formatted(where.getLineNr(), where.getColumnNr(), simplify(e.getOriginalMessage()));
  }

  private static String simplify(String message) {
    String firstLine = message.lines().findFirst().orElse("malformed");
    String withoutWord = UNQUOTED_WORD.matcher(firstLine).replaceFirst("Unrecognized token");
    return POSITION.matcher(withoutWord).replaceAll("$1");
  }

  private static @Nullable Object value(JsonParser parser) throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> object(parser);
      case START_ARRAY -> array(parser);
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT ->
          parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
              ? parser.getBigIntegerValue()
              : (Object) parser.getLongValue();
      case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      default -> null;
    };
  }

  private static Map<String, @Nullable Object> object(JsonParser parser) throws IOException {
    var members = new LinkedHashMap<String, @Nullable Object>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String key = parser.currentName();
      parser.nextToken();
      members.put(key, value(parser));
    }
    return members;
  }

  private static List<@Nullable Object> array(JsonParser parser) throws IOException {
    var items = new ArrayList<@Nullable Object>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      items.add(value(parser));
    }
    return items;
  }
}
