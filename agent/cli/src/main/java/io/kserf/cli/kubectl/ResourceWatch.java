package io.kserf.cli.kubectl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.daemon.config.JsonReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Watches Kubernetes objects with {@code kubectl}, and resumes whenever the API server ends the
 * watch.
 */
public final class ResourceWatch implements AutoCloseable {
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);

  private final Kubectl kubectl;
  private final String selector;
  private final Listener listener;
  private final Thread thread;

  // Only the watch thread uses these fields.
  private List<String> paths;
  private String resourceVersion = "";
  private boolean hasFailed;

  // Guarded by this.
  private @Nullable Process process;
  private boolean closed;

  /** All methods are called on the watch thread. */
  public interface Listener {
    /**
     * All objects are about to be reported from scratch. This is called first, and again whenever
     * changes were missed.
     */
    void onStart();

    /**
     * @param object the object as the API server sent it
     * @param exists false if the object was deleted
     */
    void onObject(Map<String, Object> object, boolean exists);

    /** The watch has failed, and is retried after a pause. */
    void onProblem(String message);

    /** The watch delivers objects again after a failure. */
    void onRecovery();
  }

  private ResourceWatch(Kubectl kubectl, List<String> paths, String selector, Listener listener) {
    this.kubectl = kubectl;
    this.paths = paths;
    this.selector = selector;
    this.listener = listener;
    this.thread = Thread.ofVirtual().name("kserf-watch").unstarted(this::run);
  }

  /**
   * Starts the watch in the background.
   *
   * @param paths API paths of collections, of which the first that the user may read is watched
   * @param selector a query parameter such as {@code fieldSelector=type=Warning}, or empty for all
   *     objects
   */
  public static ResourceWatch start(
      Kubectl kubectl, List<String> paths, String selector, Listener listener) {
    var watch = new ResourceWatch(kubectl, paths, selector, listener);
    watch.thread.start();
    return watch;
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      if (process != null) {
        Kubectl.stop(process);
      }
    }
    thread.interrupt();
  }

  private void run() {
    listener.onStart();
    try {
      while (true) {
        try {
          follow();
        } catch (IOException e) {
          hasFailed = true;
          listener.onProblem(String.valueOf(e.getMessage()));
          Thread.sleep(RETRY_PAUSE);
        }
      }
    } catch (InterruptedException e) {
      // The watch was closed.
    }
  }

  /**
   * Runs kubectl until it exits. If the user may not read the current path, selects the next one.
   *
   * @throws IOException if kubectl cannot start or reports any other error
   */
  private void follow() throws IOException, InterruptedException {
    String version = resourceVersion.isEmpty() ? "" : "&resourceVersion=" + resourceVersion;
    String request =
        paths.getFirst() + "?watch=true&allowWatchBookmarks=true&" + selector + version;
    Process running = launch(kubectl.background("get", "--raw", request));
    try (BufferedReader lines = running.inputReader(UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        onLine(line);
      }
    }
    Kubectl.stop(running);
    String stderr = new String(running.getErrorStream().readAllBytes(), UTF_8).strip();
    if (stderr.contains("(Forbidden)") && paths.size() > 1) {
      paths = paths.subList(1, paths.size());
    } else if (!stderr.isEmpty()) {
      throw new IOException(stderr);
    }
  }

  private synchronized Process launch(ProcessBuilder command)
      throws IOException, InterruptedException {
    if (closed) {
      throw new InterruptedException();
    }
    process = command.start();
    return process;
  }

  private void onLine(String line) throws IOException {
    Map<String, Object> event = object(JsonReader.parse(line.getBytes(UTF_8)));
    Map<String, Object> object = object(event.get("object"));
    Object type = event.get("type");
    if ("ERROR".equals(type)) {
      // This usually means that the last resource version has expired.
      resourceVersion = "";
      listener.onStart();
      return;
    }
    resourceVersion = "" + object(object.get("metadata")).get("resourceVersion");
    if (hasFailed) {
      hasFailed = false;
      listener.onRecovery();
    }
    if (!"BOOKMARK".equals(type)) { // A bookmark only carries a newer resource version.
      listener.onObject(object, !"DELETED".equals(type));
    }
  }

  /** Casts a required JSON value to an object. */
  @SuppressWarnings("unchecked")
  public static Map<String, Object> object(@Nullable Object json) {
    return (Map<String, Object>) Objects.requireNonNull(json);
  }
}
