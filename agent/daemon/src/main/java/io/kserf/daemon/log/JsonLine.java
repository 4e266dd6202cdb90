package io.kserf.daemon.log;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.kserf.swim.Log;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line of the log as a JSON object: time (RFC 3339, UTC), level, logger and message. */
final class JsonLine {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  /** Matches a message such as {@code memberlist: text}. */
  private static final Pattern COMPONENT = Pattern.compile("([\\w.$-]+): (.*)", Pattern.DOTALL);

  private static final String AGENT = "agent";

  private JsonLine() {}

  /** Formats a line that has no component. */
  static String of(Instant time, Log.Level level, String message) {
    return of(time, level, AGENT, message);
  }

  /** Formats a log line, taking the logger name from the start of its message. */
  static String of(LogLine line) {
    Matcher parts = COMPONENT.matcher(line.message());
    return parts.matches()
        ? of(line.time(), line.level(), parts.group(1), parts.group(2))
        : of(line.time(), line.level(), line.message());
  }

  private static String of(Instant time, Log.Level level, String logger, String message) {
    var json = new StringBuilder(96 + message.length());
    json.append("{\"time\":\"").append(TIME.format(time));
    json.append("\",\"level\":\"").append(level).append("\",\"logger\":\"");
    JsonStringEncoder.getInstance().quoteAsString(logger, json);
    json.append("\",\"message\":\"");
    JsonStringEncoder.getInstance().quoteAsString(message, json);
    return json.append("\"}").toString();
  }
}
