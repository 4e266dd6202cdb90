package io.kserf.daemon;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.AgentHelp;
import io.kserf.daemon.config.ConfigException;
import io.kserf.daemon.flags.GoFlags.BadFlagException;
import io.kserf.daemon.log.ConsoleLog;
import io.kserf.daemon.log.LogFormat;
import io.kserf.daemon.log.LogRouter;
import io.kserf.daemon.log.LogWriter;
import io.kserf.daemon.os.ProcessName;
import io.kserf.daemon.os.Signals;
import io.kserf.swim.Log.Level;
import java.io.PrintStream;
import java.security.Security;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/** Runs {@code kserf agent}, with the arguments, output and exit codes of {@code serf agent}. */
public final class AgentMain {
  /** The first argument of an AOT training run. It is not a command for users. */
  public static final String AOT_TRAINING = "aot-training";

  private static final int FAILED = 1;
  private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(10);

  private final ConsoleLog consoleLog;
  private final LogWriter log = new LogWriter(Clock.systemDefaultZone());
  private final BlockingQueue<LifecycleSignal> signals = new LinkedBlockingQueue<>();

  private AgentMain(ConsoleLog consoleLog) {
    this.consoleLog = consoleLog;
  }

  /**
   * @param args {@code agent} or {@link #AOT_TRAINING}, followed by the flags
   */
  public static void main(String... args) {
    ProcessName.set();
    List<String> flags = List.of(args).subList(1, args.length);
    boolean training = args[0].equals(AOT_TRAINING);
    System.exit(training ? AotTrainingRun.run(flags) : run(flags, System.out, System.err));
  }

  /** Runs an agent until it stops, and returns its exit code. */
  public static int run(List<String> words, PrintStream out, PrintStream err) {
    if (words.stream().anyMatch(Set.of("-h", "-help", "--help")::contains)) {
      err.print(AgentHelp.TEXT);
      return 0;
    }
    LogFormat format = AgentConfig.defaultLogFormat(System.getenv());
    try (var consoleLog = new ConsoleLog(out, format, Clock.systemUTC())) {
      try {
        return new AgentMain(consoleLog).runDaemon(words);
      } catch (BadFlagException e) {
        if (format == LogFormat.JSON) {
          consoleLog.heading(Level.ERR, String.valueOf(e.getMessage()));
        } else {
          err.println(e.getMessage());
          out.print(AgentHelp.TEXT);
        }
      } catch (ConfigException e) {
        e.notes().forEach(note -> consoleLog.heading(note.level(), note.text()));
        consoleLog.heading(Level.ERR, String.valueOf(e.getMessage()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException | Error e) {
        // If the main thread died, other threads would keep a useless process alive.
        consoleLog.heading(
            Level.ERR, "Internal error, please report it: " + e + " " + List.of(e.getStackTrace()));
      }
      return FAILED;
    }
  }

  private int runDaemon(List<String> words) throws InterruptedException {
    UnixSignal.forwardTo(this::onSignal);
    Signals.handle("ALRM", () -> {}); // Serf ignores SIGALRM, which would terminate a JVM.

    LogRouter.install(log);
    disableDnsCache();
    consoleLog.setFormat(AgentConfig.logFormatOfFlags(words, System.getenv()));
    Supplier<AgentConfig> readConfig = () -> AgentConfig.read(words, System.getenv());
    AgentConfig config = readConfig.get();
    consoleLog.setFormat(config.logFormat());
    return new Daemon(config, readConfig, consoleLog, log, signals).run();
  }

  /**
   * Passes a signal to the daemon. If the daemon hangs, for example on a disk or a resolver, and
   * does not handle SIGINT or SIGTERM in time, the process exits anyway. Each signal has its own
   * thread, so this method can block.
   */
  private void onSignal(UnixSignal signal) {
    var caught = new LifecycleSignal.Caught(signal);
    signals.add(caught);
    if (!signal.endsAgent()) {
      return;
    }
    try {
      Thread.sleep(SIGNAL_TIMEOUT);
    } catch (InterruptedException e) {
      return;
    }
    if (signals.contains(caught)) {
      consoleLog.heading(
          Level.ERR,
          "Caught signal: %s, but the agent has not responded for %d s: exiting"
              .formatted(signal, SIGNAL_TIMEOUT.toSeconds()));
      consoleLog.close();
      Runtime.getRuntime().halt(FAILED);
    }
  }

  /**
   * Turns off Java's DNS cache, which would keep addresses for 30 s and failed lookups for 10 s.
   */
  private static void disableDnsCache() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }
}
