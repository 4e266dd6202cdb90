package io.kserf.cli.terminal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The terminal that this process runs in. Its size comes from the environment, or from {@code
 * stty}.
 */
public final class ProcessTerminal implements Terminal {
  private static final Size DEFAULT_SIZE = new Size(24, 80);
  private static final int MAX_ANSWER_BYTES = 32;
  private static final String SIZE = "([1-9]\\d{0,3}) ([1-9]\\d{0,3})";

  private final Map<String, String> environment;

  public ProcessTerminal(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public boolean isInteractive() {
    java.io.Console console = System.console();
    return console != null && console.isTerminal();
  }

  @Override
  public Size size() {
    String given = environment.get("LINES") + " " + environment.get("COLUMNS");
    return sizeOf(given.matches(SIZE) ? given : stty());
  }

  /** Parses the output of {@code stty size}. Returns the default size for anything else. */
  static Size sizeOf(String text) {
    Matcher size = Pattern.compile(SIZE).matcher(text.strip());
    return size.matches()
        ? new Size(Integer.parseInt(size.group(1)), Integer.parseInt(size.group(2)))
        : DEFAULT_SIZE;
  }

  // Reads /dev/tty, because standard input may be redirected.
  private static String stty() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(new File("/dev/tty"))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String answer = new String(stty.getInputStream().readNBytes(MAX_ANSWER_BYTES), US_ASCII);
      return stty.waitFor(1, TimeUnit.SECONDS) ? answer : "";
    } catch (IOException e) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}
