package io.kserf.daemon;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.AgentHelp;
import io.kserf.daemon.config.ConfigException;
import io.kserf.daemon.flags.GoFlags.BadFlagException;
import io.kserf.daemon.log.ConsoleLog;
import io.kserf.daemon.log.LogFormat;
import io.kserf.daemon.log.LogRouter;
import io.kserf.daemon.log.LogWriter;
import io.kserf.swim.Log.Level;
import java.io.PrintStream;
import java.security.Security;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/** {@code kserf agent}: has the arguments, output and exit codes of {@code serf agent}. */
public final class AgentMain {
  private static final int FAILED = 1;
  private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(10);

  /** The first argument that agent/bin/kserf-aot passes; not a command for users. */
  public static final String AOT_TRAINING = "aot-training";

  private static final List<String> HELP_FLAGS = List.of("-h", "-help", "--help");

  private AgentMain() {}

  public static void main(String... args) {
    List<String> words = List.of(args);
    if (!words.isEmpty() && words.getFirst().equals(AOT_TRAINING)) {
      System.exit(AotTrainingRun.run(words));
    }
    if (!words.isEmpty() && words.getFirst().equals("agent")) {
      words = words.subList(1, words.size());
    }
    System.exit(run(words, System.out, System.err));
  }

  /**
   * Logs an uncaught exception in one line, and ends the agent. Otherwise its other threads would
   * keep a process alive that does nothing and ignores signals.
   */
  private static int reportInternalError(ConsoleLog consoleLog, Throwable e) {
    consoleLog.heading(
        Level.ERR, "Internal error, please report it: " + e + " " + List.of(e.getStackTrace()));
    return FAILED;
  }

  /**
   * Passes a signal to the agent. If the agent hangs, because of a disk or a resolver for instance,
   * and does not handle the signal in time, the process ends anyway.
   */
  private static void forward(
      UnixSignal signal, BlockingQueue<LifecycleSignal> signals, ConsoleLog consoleLog) {
    var caught = new LifecycleSignal.Caught(signal);
    signals.add(caught);
    if (!signal.endsAgent()) {
      return;
    }
    Thread.ofPlatform()
        .daemon()
        .name("kserf-signal")
        .start(
            () -> {
              try {
                Thread.sleep(SIGNAL_TIMEOUT);
              } catch (InterruptedException e) {
                return;
              }
              if (signals.contains(caught)) {
                consoleLog.heading(
                    Level.ERR,
                    "Caught signal: %s, but the agent has not reacted for %d s: the process ends"
                        .formatted(signal, SIGNAL_TIMEOUT.toSeconds()));
                consoleLog.close();
                Runtime.getRuntime().halt(FAILED);
              }
            });
  }

  /** Runs an agent to its end, and returns its exit code. */
  public static int run(List<String> words, PrintStream out, PrintStream err) {
    if (words.stream().anyMatch(HELP_FLAGS::contains)) {
      err.print(AgentHelp.TEXT);
      return 0;
    }
    Map<String, String> environment = System.getenv();
    LogFormat format = AgentConfig.defaultLogFormat(environment);
    try (var consoleLog = new ConsoleLog(out, format, Clock.systemUTC())) {
      try {
        return run(words, environment, consoleLog);
      } catch (BadFlagException e) {
        if (format == LogFormat.JSON) {
          consoleLog.heading(Level.ERR, String.valueOf(e.getMessage()));
          return FAILED;
        }
        err.println(e.getMessage());
        out.print(AgentHelp.TEXT);
        return FAILED;
      }
    }
  }

  /**
   * Turns off Java's DNS cache, which keeps addresses for 30 s and failed lookups for 10 s: a name
   * may have new addresses by now, and the system has caches of its own. Must be called after
   * {@link LogRouter#install}: Java logs this change, and another log handler would ask a name
   * server for the host's name and wait for the answer.
   */
  private static void disableDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  private static int run(
      List<String> words, Map<String, String> environment, ConsoleLog consoleLog) {
    Supplier<AgentConfig> readConfig = () -> AgentConfig.read(words, environment);
    BlockingQueue<LifecycleSignal> signals = new LinkedBlockingQueue<>();
    try {
      UnixSignal.forwardTo(signal -> forward(signal, signals, consoleLog));
      var log = new LogWriter(Clock.systemDefaultZone());
      LogRouter.install(log);
      disableDnsCache();
      consoleLog.setFormat(AgentConfig.logFormatOfFlags(words, environment));
      AgentConfig config = readConfig.get();
      consoleLog.setFormat(config.logFormat());
      return new Daemon(config, readConfig, consoleLog, log, signals).run();
    } catch (ConfigException e) {
      e.notes().forEach(note -> consoleLog.heading(note.level(), note.text()));
      consoleLog.heading(Level.ERR, String.valueOf(e.getMessage()));
      return FAILED;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return FAILED;
    } catch (BadFlagException e) {
      throw e;
    } catch (RuntimeException | Error e) {
      return reportInternalError(consoleLog, e);
    }
  }
}
