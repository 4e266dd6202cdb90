package io.kserf.daemon;

import io.kserf.daemon.agent.Agent;
import io.kserf.daemon.agent.AgentException;
import io.kserf.daemon.agent.RetryJoin;
import io.kserf.daemon.agent.SpectatingAgent;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.ConfigException;
import io.kserf.daemon.config.Setting;
import io.kserf.daemon.http.HttpPort;
import io.kserf.daemon.http.MeterTelemetry;
import io.kserf.daemon.log.ConsoleLog;
import io.kserf.daemon.log.LogLine;
import io.kserf.daemon.log.LogWriter;
import io.kserf.daemon.log.SyslogWriter;
import io.kserf.daemon.mdns.Discovery;
import io.kserf.daemon.metrics.AgentMetrics;
import io.kserf.daemon.os.SystemdNotifier;
import io.kserf.daemon.rpc.RpcServer;
import io.kserf.serf.SerfException;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimException;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle of an agent, with Serf's sequence and exit codes: start, join, and then run until
 * a signal arrives or the member stops.
 */
final class Daemon {
  private static final int SUCCESS = 0;
  private static final int FAILED = 1;

  /** How long a leave may take after a signal. */
  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

  /** The timeout is counted in steps, so that a paused host loses only one step of it. */
  private static final Duration LEAVE_TIMEOUT_STEP = Duration.ofMillis(100);

  private final Supplier<AgentConfig> readConfig;
  private final ConsoleLog consoleLog;
  private final LogWriter log;
  private final BlockingQueue<LifecycleSignal> signals;
  private AgentConfig config;
  private LogWriter.Registration logRegistration;

  /** Set when the agent stops waiting for its leave. Later errors from the leave are not logged. */
  private volatile boolean stoppedWaitingForLeave;

  /** The syslog output, if it is enabled and open. */
  private volatile Optional<SyslogWriter> syslog = Optional.empty();

  /**
   * @param readConfig reads the configuration again for a reload
   * @param signals the signal queue, which may already contain signals received during startup
   */
  Daemon(
      AgentConfig config,
      Supplier<AgentConfig> readConfig,
      ConsoleLog consoleLog,
      LogWriter log,
      BlockingQueue<LifecycleSignal> signals) {
    this.config = config;
    this.readConfig = readConfig;
    this.consoleLog = consoleLog;
    this.log = log;
    this.signals = signals;
    logRegistration = log.follow(config.logLevel(), this::writeLogLine);
  }

  /** Returns the exit code. */
  int run() throws InterruptedException {
    config.notes().forEach(note -> consoleLog.heading(note.level(), note.text()));
    try {
      if (config.syslog().isPresent()) {
        syslog = Optional.of(SyslogWriter.open(config.syslog().get()));
      }
      return config.get(Setting.SPECTATE).isEmpty() ? runAgent() : spectate();
    } catch (IOException e) {
      consoleLog.heading(Level.ERR, "Syslog setup failed: " + e.getMessage());
      return FAILED;
    } catch (AgentException e) {
      consoleLog.heading(Level.ERR, String.valueOf(e.getMessage()));
      return FAILED;
    } finally {
      syslog.ifPresent(SyslogWriter::close);
    }
  }

  private void writeLogLine(LogLine line) {
    consoleLog.logLine(line);
    syslog.ifPresent(writer -> writer.write(line));
  }

  private int runAgent() throws InterruptedException {

    Optional<HttpPort> http = config.http().map(endpoint -> HttpPort.open(endpoint, log));
    try (AgentMetrics metrics = AgentMetrics.start(config, log)) {
      Telemetry telemetry =
          metrics.telemetry(http.isPresent() ? List.of(MeterTelemetry.global()) : List.of());
      return runAgent(http, metrics, telemetry);
    }
  }

  private int runAgent(Optional<HttpPort> http, AgentMetrics metrics, Telemetry telemetry)
      throws InterruptedException {
    consoleLog.heading("Starting Serf agent...");
    try (Agent agent = Agent.start(config, log, telemetry);
        Discovery _ = startDiscovery(agent)) {
      agent.serf().stopped().whenComplete((_, _) -> signals.add(new LifecycleSignal.Stopped()));
      consoleLog.heading("Starting Serf agent RPC...");
      try (RpcServer rpc =
          RpcServer.start(
              config.rpc(), agent, log, telemetry, () -> signals.add(new LifecycleSignal.Left()))) {
        if (http.isPresent()) {
          http.get().reportOn(agent, rpc);
        }
        consoleLog.heading("Serf agent running!");
        Banner.lines(config, agent.serf()).forEach(consoleLog::detail);
        return handleSignals(agent, rpc, metrics);
      }
    }
  }

  /** Runs event handlers for a cluster without joining it, until a signal stops the agent. */
  private int spectate() throws InterruptedException {
    consoleLog.heading("Connecting to the cluster as a spectator...");
    try (AgentMetrics metrics = AgentMetrics.start(config, log);
        var agent = SpectatingAgent.start(config, log, metrics.telemetry(List.of()))) {
      consoleLog.heading("Serf agent running, without being a member!");
      consoleLog.release();
      SystemdNotifier.notifyReady(log);
      while (true) {
        if (signals.take() instanceof LifecycleSignal.Caught(UnixSignal signal)) {
          switch (signal) {
            case SIGINT, SIGTERM -> {
              consoleLog.heading("Caught signal: " + signal);
              return SUCCESS;
            }
            case SIGHUP -> reload(agent::reload);
            case SIGUSR1 -> printMetrics(metrics);
          }
        }
      }
    }
  }

  private @Nullable Discovery startDiscovery(Agent agent) {
    return config.get(Setting.DISCOVER).isEmpty() ? null : Discovery.start(config, agent, log);
  }

  /**
   * Joins the seeds in the background, so that signals are still handled. If the join fails, the
   * agent exits.
   */
  private void join(Agent agent) {
    List<String> seeds = config.get(Setting.START_JOIN);
    boolean replay = config.get(Setting.REPLAY_ON_JOIN);
    consoleLog.heading("Joining cluster...(replay: " + replay + ")");
    Thread.ofVirtual().name("kserf-join").start(() -> signals.add(join(agent, seeds, replay)));
  }

  private static LifecycleSignal join(Agent agent, List<String> seeds, boolean replay) {
    try {
      return new LifecycleSignal.Joined(agent.joinSeeds(seeds, replay));
    } catch (RuntimeException | Error e) { // The main loop must always get a result.
      return new LifecycleSignal.NotJoined(Agent.reasonOf(e));
    }
  }

  /** Starts streaming the log, starts {@code -retry-join}, and reports readiness to systemd. */
  private void afterInitialJoin(Agent agent) {
    consoleLog.emptyLine();
    consoleLog.heading("Log data will now stream in as it occurs:");
    consoleLog.emptyLine();
    consoleLog.release();
    new RetryJoin(agent, config, log, () -> signals.add(new LifecycleSignal.RetriesExhausted()))
        .start();
    SystemdNotifier.notifyReady(log);
  }

  private int handleSignals(Agent agent, RpcServer rpc, AgentMetrics metrics)
      throws InterruptedException {
    if (config.get(Setting.START_JOIN).isEmpty()) {
      afterInitialJoin(agent);
    } else {
      join(agent);
    }
    while (true) {
      switch (signals.take()) {
        case LifecycleSignal.Joined(int contacted) -> {
          consoleLog.detail("Join completed. Synced with " + contacted + " initial agents");
          afterInitialJoin(agent);
        }
        case LifecycleSignal.NotJoined(String why) -> {
          consoleLog.heading(Level.ERR, why);
          return FAILED;
        }
        case LifecycleSignal.Caught(UnixSignal signal) -> {
          switch (signal) {
            case SIGINT, SIGTERM -> {
              return stopOnSignal(agent, signal);
            }
            case SIGHUP -> {
              reload(agent::reload);
              rpc.reload();
            }
            case SIGUSR1 -> printMetrics(metrics);
          }
        }
        case LifecycleSignal.Left _, LifecycleSignal.Stopped _ -> {
          log.log(Level.WARN, () -> "agent: Serf shutdown detected, quitting");
          return SUCCESS;
        }
        case LifecycleSignal.RetriesExhausted _ -> {
          return FAILED;
        }
      }
    }
  }

  /** Writes the metrics to standard error from a separate thread, because the write can block. */
  private static void printMetrics(AgentMetrics metrics) {
    Thread.ofPlatform()
        .daemon()
        .name("kserf-metrics")
        .start(() -> System.err.print(metrics.lastMinute()));
  }

  private int stopOnSignal(Agent agent, UnixSignal signal) throws InterruptedException {
    consoleLog.heading("Caught signal: " + signal);
    boolean graceful =
        signal == UnixSignal.SIGINT
            ? !config.get(Setting.SKIP_LEAVE_ON_INTERRUPT)
            : config.get(Setting.LEAVE_ON_TERMINATE);
    if (!graceful) {
      return FAILED;
    }
    consoleLog.heading("Gracefully shutting down agent...");
    Thread.ofVirtual().name("kserf-leave").start(() -> leave(agent));
    boolean left = hasLeftInTime();
    stoppedWaitingForLeave = !left;
    return left ? SUCCESS : FAILED;
  }

  /** Waits until the member has left. Returns false after another signal or the timeout. */
  private boolean hasLeftInTime() throws InterruptedException {
    long stepsLeft = LEAVE_TIMEOUT.dividedBy(LEAVE_TIMEOUT_STEP);
    while (stepsLeft > 0) {
      LifecycleSignal lifecycleSignal =
          signals.poll(LEAVE_TIMEOUT_STEP.toMillis(), TimeUnit.MILLISECONDS);
      if (lifecycleSignal instanceof LifecycleSignal.Left) {
        return true;
      }
      if (lifecycleSignal instanceof LifecycleSignal.Caught(UnixSignal second)
          && second != UnixSignal.SIGUSR1) {
        return false;
      }
      if (lifecycleSignal == null) {
        stepsLeft--;
      }
    }
    log.log(
        Level.ERR, () -> "agent: Failed to leave within %d s".formatted(LEAVE_TIMEOUT.toSeconds()));
    return false;
  }

  /** Fails if a client has already requested the leave. The RPC server then queues {@code Left}. */
  private void leave(Agent agent) {
    try {
      agent.leave();
      signals.add(new LifecycleSignal.Left());
    } catch (SwimException | SerfException e) {
      if (!stoppedWaitingForLeave) {
        log.log(Level.ERR, () -> "agent: Failed to leave: " + e.getMessage());
      }
    }
  }

  /**
   * Reloads the log level, the event handlers, whether SIGINT and SIGTERM leave the cluster, and
   * the tags unless there is a tags file. An invalid configuration changes nothing.
   */
  private void reload(Consumer<AgentConfig> agent) {
    consoleLog.heading("Caught signal: " + UnixSignal.SIGHUP);
    consoleLog.heading("Reloading configuration...");
    AgentConfig newConfig;
    try {
      newConfig = readConfig.get();
    } catch (ConfigException e) {
      consoleLog.heading(Level.ERR, e.getMessage() + " (keeping the previous configuration)");
      return;
    }
    config = newConfig;
    logRegistration.cancel();
    logRegistration = log.follow(newConfig.logLevel(), this::writeLogLine);
    try {
      agent.accept(newConfig);
    } catch (SwimException | SerfException e) {
      log.log(Level.ERR, () -> "agent: Failed to update tags: " + e.getMessage());
    }
  }
}
