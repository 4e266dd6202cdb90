package io.kserf.operator.healing.policy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.common.util.IncidentLog;
import io.kserf.operator.common.util.IncidentLog.Topic;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.rpc.RpcException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * The one thread on which the policies are applied. It logs every request and task that fails, at a
 * limited rate. Thread-safe.
 */
final class PolicyThread implements Executor, AutoCloseable {
  /** How often the log is checked for counts of omitted lines. */
  private static final long LOG_INTERVAL_SECONDS = 10;

  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().name("healing").daemon().factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  /** Only the executor's thread uses the log. */
  private final IncidentLog log;

  PolicyThread(InstantSource clock, Logger logger) {
    log = new IncidentLog(logger, "healing", clock);
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    var _ =
        executor.scheduleWithFixedDelay(
            log::endPass, LOG_INTERVAL_SECONDS, LOG_INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void execute(Runnable task) {
    executor.execute(() -> runLogged("a task of the policies", task));
  }

  Future<?> schedule(Runnable task, Duration delay) {
    return executor.schedule(
        () -> runLogged("a timer of the policies", task), delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Runs a request on a new thread, so that it delays no diagnosis, and passes its result to {@code
   * then} on this thread.
   *
   * @param title names the kind of request in the log, such as {@code reading Leases}
   * @param onFailure returns the result for the description of an exception
   */
  <T> void perform(
      String title, Supplier<T> request, Function<String, T> onFailure, Consumer<T> then) {
    Thread.startVirtualThread(
        () -> {
          var result = resultOf(title, request, onFailure);
          executor.execute(
              () -> runLogged("using the result of " + title, () -> then.accept(result)));
        });
  }

  /** The caller waits for a result, so it gets one even after an {@link Error}. */
  private <T> T resultOf(String title, Supplier<T> request, Function<String, T> onFailure) {
    try {
      return request.get();
    } catch (RuntimeException | Error e) {
      var reason = ApiServerErrors.of(e);
      if (ApiServerErrors.causes(e).stream().anyMatch(PolicyThread::isExpected)) {
        logFailure(title, reason);
      } else {
        execute(() -> log.error(title, e));
      }
      return onFailure.apply(reason);
    }
  }

  private static boolean isExpected(Throwable failure) {
    return failure instanceof KubernetesClientException
        || failure instanceof RpcException
        || failure instanceof IOException;
  }

  /** See {@link IncidentLog#failure}. */
  void logFailure(String request, String reason) {
    execute(() -> log.failure(request, reason));
  }

  /** See {@link IncidentLog#event}. */
  void logAction(String kind, String line) {
    execute(() -> log.event(Topic.TRAFFIC, kind, line));
  }

  /** The executor would keep an exception in a Future that nobody reads. */
  private void runLogged(String title, Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      log.error(title, e);
    }
  }

  /** Stops the thread after the tasks that are due. */
  @Override
  public void close() {
    executor.shutdown();
  }
}
