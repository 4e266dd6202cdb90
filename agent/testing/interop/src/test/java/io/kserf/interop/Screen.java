package io.kserf.interop;

import static io.kserf.binaries.Patience.DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.FetchedBinary;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A terminal with a shell, provided by a private tmux server. */
final class Screen implements AutoCloseable {
  private final Path socket;

  /**
   * @param folder an empty private directory with a short path
   */
  Screen(Path folder, int columns, int lines) {
    socket = folder.resolve("tmux");
    tmux("new-session", "-d", "-x", "" + columns, "-y", "" + lines, "PS1='$ ' TERM=screen sh");
    awaitText("the shell", text -> text.startsWith("$"));
  }

  private String tmux(String... words) {
    var line =
        new ArrayList<>(List.of(FetchedBinary.TMUX.orSkip().toString(), "-u", "-f", "/dev/null"));
    line.addAll(List.of("-S", socket.toString()));
    line.addAll(List.of(words));
    CommandRun.Result result = CommandRun.run(DEADLINE, line);
    assertThat(result.exitCode()).as(result.output()).isZero();
    return result.out();
  }

  /** Types a line, with Enter. */
  void type(String line) {
    tmux("send-keys", "-l", line);
    tmux("send-keys", "Enter");
  }

  void interrupt() {
    tmux("send-keys", "C-c");
  }

  void resize(int columns, int lines) {
    tmux("resize-window", "-x", "" + columns, "-y", "" + lines);
  }

  /** The text that the terminal shows. */
  String text() {
    return tmux("capture-pane", "-p").stripTrailing();
  }

  String awaitText(String what, Predicate<String> seen) {
    await(what + " on the screen")
        .atMost(MixedCluster.SOON)
        .pollInterval(Duration.ofMillis(100))
        .untilAsserted(() -> assertThat(text()).matches(seen, what));
    return text();
  }

  /** Waits until a program has printed this text, which may have scrolled off the screen. */
  void awaitOutput(String text) {
    await(text + " in the terminal")
        .untilAsserted(
            () -> assertThat(tmux("capture-pane", "-p", "-J", "-S", "-")).contains(text));
  }

  /** Whether echo and line editing are on, and the cursor is visible. */
  boolean isClean() {
    type("clear; stty -a");
    String modes =
        awaitText("the modes of the terminal", text -> text.contains("icanon"))
            .replaceAll("\\s+", " ");
    return modes.contains(" icanon ")
        && modes.contains(" isig ")
        && modes.contains(" echo ")
        && tmux("display-message", "-p", "#{cursor_flag} #{alternate_on}").strip().equals("1 0");
  }

  @Override
  public void close() {
    tmux("kill-server");
  }
}
