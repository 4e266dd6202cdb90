package io.kserf.daemon.handler;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The request headers of a webhook. Values may be secret, so error messages never contain them. */
public final class HookHeaders {
  static final int MAX_FILE_BYTES = 16 << 10;

  private static final Pattern NAME = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");

  /** Printable characters, with spaces and tabs allowed between them. */
  private static final Pattern VALUE =
      Pattern.compile("[\\x21-\\x7e]([\\x20-\\x7e\\t]*[\\x21-\\x7e])?|");

  /** Headers that the HTTP client or the agent sets. */
  private static final Set<String> RESERVED =
      Set.of("connection", "content-length", "content-type", "expect", "host", "upgrade");

  private HookHeaders() {}

  /**
   * @throws IllegalArgumentException if the header is invalid; the message can contain the name but
   *     never the value
   */
  public static void validate(String name, String value) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("'" + name + "' is not a valid header name");
    }
    if (RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
      throw new IllegalArgumentException("the header " + name + " is set by the agent");
    }
    if (!VALUE.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "the value of the header " + name + " must be one line of printable ASCII");
    }
  }

  /**
   * Returns the headers for one request.
   *
   * @throws IOException if the headers file is missing or invalid
   */
  static Map<String, String> of(Action.Webhook hook) throws IOException {
    var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(hook.headers());
    if (hook.headersFile().isPresent()) {
      read(hook.headersFile().get(), headers);
    }
    return headers;
  }

  private static void read(Path file, Map<String, String> headers) throws IOException {
    byte[] bytes;
    try (var in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_FILE_BYTES + 1);
    } catch (NoSuchFileException e) {
      throw new IOException("headers_file " + file + " does not exist", e);
    }
    if (bytes.length > MAX_FILE_BYTES) {
      throw new IOException(
          "headers_file %s is longer than %d bytes".formatted(file, MAX_FILE_BYTES));
    }
    List<String> lines = new String(bytes, StandardCharsets.UTF_8).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      try {
        add(lines.get(i), headers);
      } catch (IllegalArgumentException e) {
        throw new IOException(
            "headers_file %s, line %d: %s".formatted(file, i + 1, e.getMessage()));
      }
    }
  }

  private static void add(String line, Map<String, String> headers) {
    String[] parts = line.split(":", 2);
    if (parts.length == 2) {
      validate(parts[0], parts[1].strip());
      headers.put(parts[0], parts[1].strip());
    } else if (!line.isBlank()) {
      // Do not show the line, which may be a token without a header name.
      throw new IllegalArgumentException("expected 'Name: value'");
    }
  }
}
