package io.kserf.interop;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Compares the start time of agents and commands, and the memory of an agent, between HashiCorp's
 * serf and Kserf. Nothing is asserted. Run it on a quiet machine with {@code kserf-bench agent}.
 */
@Isolated
class StartBenchmark {
  private static final int RUNS = Integer.getInteger("start.runs", 10);
  private static final Duration SETTLED = Duration.ofSeconds(Integer.getInteger("start.idle", 40));
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(2);
  private static final String HOST = "127.0.46.1";
  private static final String RPC = HOST + ":7373";

  @TempDir Path folder;

  /**
   * @param millis from the start of the process to its first answer
   */
  private record Start(double millis, ProcessUsage then) {}

  @Test
  void agents() throws Exception {
    report("agent", Binary.SERF);
    report("agent", Binary.KSERF);
    report("agent with health and metrics", Binary.KSERF, "-http-addr=" + HOST + ":8080");
  }

  private void report(String what, Binary kind, String... flags) throws Exception {
    var starts = new ArrayList<Start>();
    for (int i = 0; i < RUNS; i++) {
      try (BackgroundProcess agent = agent(kind, flags)) {
        starts.add(awaitAnswer(agent));
      }
    }
    ProcessUsage settled;
    try (BackgroundProcess agent = agent(kind, flags)) {
      awaitAnswer(agent);
      Thread.sleep(SETTLED);
      settled = ProcessUsage.of(agent.pid());
    }
    System.out.println(
        String.format(
            Locale.ROOT,
            "start of %s, %s: first answer of RPC after %s ms, CPU time %.0f ms, %.0f MiB"
                + " resident; after %d s %.0f MiB resident, %.0f MiB PSS",
            what,
            kind,
            spread(starts, Start::millis),
            MeasuredValues.of(starts.stream().mapToDouble(s -> s.then.cpu().toMillis())).at(0),
            MeasuredValues.of(starts.stream().mapToDouble(s -> mebibytes(s.then))).at(0.5),
            SETTLED.toSeconds(),
            mebibytes(settled),
            settled.proportionalBytes() / 1048576.0));
  }

  private BackgroundProcess agent(Binary kind, String... flags) {
    var command = new ArrayList<>(List.of(kind.orSkip().toString(), "agent", "-node=started"));
    command.addAll(List.of("-bind=" + HOST + ":7946", "-rpc-addr=" + RPC));
    command.addAll(List.of(flags));
    return new BackgroundProcess(command, folder.resolve("agent.log"));
  }

  private static Start awaitAnswer(BackgroundProcess agent) throws InterruptedException {
    long began = System.nanoTime();
    while (true) {
      try (var client = RpcClient.connect(RpcOptions.of(RPC))) {
        client.members();
        return new Start((System.nanoTime() - began) / 1e6, ProcessUsage.of(agent.pid()));
      } catch (RpcException e) {
        if (!agent.isRunning() || System.nanoTime() - began > DEADLINE.toNanos()) {
          throw new AssertionError("the agent does not answer", e);
        }
        Thread.sleep(PAUSE);
      }
    }
  }

  private static double mebibytes(ProcessUsage usage) {
    return usage.residentBytes() / 1048576.0;
  }

  @Test
  void commands() throws Exception {
    try (BackgroundProcess agent = agent(Binary.SERF)) {
      awaitAnswer(agent);
      for (Binary kind : List.of(Binary.SERF, Binary.KSERF)) {
        var times = new ArrayList<Double>();
        for (int i = 0; i < 2 * RUNS; i++) {
          long began = System.nanoTime();
          CommandRun.run(
              DEADLINE, List.of(kind.orSkip().toString(), "members", "-rpc-addr=" + RPC));
          times.add((System.nanoTime() - began) / 1e6);
        }
        System.out.printf(
            Locale.ROOT, "command members, %s: %s ms%n", kind, spread(times, time -> time));
      }
    }
  }

  /** Formats the minimum and the median. */
  private static <T> String spread(List<T> of, ToDoubleFunction<T> value) {
    MeasuredValues figures = MeasuredValues.of(of.stream().mapToDouble(value));
    return String.format(Locale.ROOT, "%.0f (median %.0f)", figures.at(0), figures.at(0.5));
  }
}
