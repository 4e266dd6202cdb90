package io.kserf.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.FixedTerminal;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.rpc.protocol.RpcComparison;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MemberComparisonTest {
  private final AtomicReference<Runnable> interrupt = new AtomicReference<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final CommandConsole console =
      new CommandConsole(
          InputStream.nullInputStream(),
          new PrintStream(out),
          new PrintStream(out),
          Map.of(),
          interrupt::set,
          new FixedTerminal(Optional.empty()));

  private RpcComparison next(Queue<String> answers) {
    String answer = answers.remove();
    if (answers.isEmpty()) {
      interrupt.get().run();
    }
    if (answer.startsWith("Error")) {
      throw new CommandException(answer);
    }
    return new RpcComparison(List.of(), List.of(answer.split("\n")), Map.of());
  }

  @Test
  void aWatchPrintsWhatHasChangedUntilTheInterrupt() {
    var answers =
        new ArrayDeque<>(
            List.of("a, b agree", "a, b agree", "a differs\nb differs", "Error", "a, b agree"));

    int exitCode = MemberComparison.watch(() -> next(answers), Duration.ofMillis(1), console);

    assertThat(exitCode).isZero();
    assertThat(out.toString().lines().map(line -> line.replaceFirst("^[0-9T:.-]+Z  ", "")))
        .containsExactly("a, b agree", "a differs", "b differs", "Error", "a, b agree");
  }

  @Test
  void namesCannotControlTheTerminal() {
    var comparison = new RpcComparison(List.of(), List.of("\u001b[2Jb agrees"), Map.of());

    MemberComparison.run(() -> comparison, "text", console);

    assertThat(out.toString()).isEqualTo("?[2Jb agrees" + System.lineSeparator());
  }
}
