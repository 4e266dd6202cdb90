package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes Kubernetes Events in the background. Each namespace has its own queue and thread, so an
 * admission webhook that hangs in one namespace does not delay the others. Status writes do not
 * wait for Events. Events are queued while the API server is unreachable and are lost in a crash,
 * so no state depends on them. Thread-safe.
 */
final class EventQueues {
  private static final Logger LOG = LoggerFactory.getLogger(EventQueues.class);

  /** The maximum number of queued Events across all namespaces. */
  static final int CAPACITY = 1000;

  /**
   * The limit on concurrent requests. It applies separately to responsive namespaces and to those
   * that hang.
   */
  static final int MAX_CONCURRENT_REQUESTS = 16;

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
  private static final int TOO_MANY_REQUESTS = 429;

  private final Semaphore answeringPermits = new Semaphore(MAX_CONCURRENT_REQUESTS, true);
  private final Semaphore hangingPermits = new Semaphore(MAX_CONCURRENT_REQUESTS, true);
  private final Map<String, NamespaceQueue> queues = new HashMap<>(); // guarded by this
  private int size; // guarded by this

  private record QueuedEvent(Event event, KubernetesClient client) {}

  private static final class NamespaceQueue {
    private final String namespace;

    /** The first Event is the one being written. Guarded by the {@link EventQueues}. */
    private final Deque<QueuedEvent> events = new ArrayDeque<>();

    private int dropped; // guarded by the EventQueues
    private boolean hangs; // used by the queue's thread only

    NamespaceQueue(String namespace) {
      this.namespace = namespace;
    }
  }

  /** Returns at once. If too many Events wait, one is dropped and logged. */
  synchronized void add(Event event, KubernetesClient client) {
    var queue = queues.computeIfAbsent(event.getMetadata().getNamespace(), this::start);
    queue.events.add(new QueuedEvent(event, client));
    size++;
    if (size > CAPACITY) {
      dropOne(queue);
    }
  }

  private NamespaceQueue start(String namespace) {
    var queue = new NamespaceQueue(namespace);
    Thread.ofVirtual().name("events-" + namespace).start(() -> run(queue));
    return queue;
  }

  /**
   * Drops the newest Event of the longest queue, so that a namespace that hangs does not crowd out
   * the others.
   */
  private void dropOne(NamespaceQueue added) {
    var longest = added;
    for (var queue : queues.values()) {
      if (queue.events.size() > longest.events.size()) {
        longest = queue;
      }
    }
    longest.events.removeLast();
    size--;
    if (longest.dropped++ == 0) {
      LOG.warn(
          "Kubernetes Events in namespace {} are dropped because {} are already queued: check whether an admission webhook hangs",
          longest.namespace,
          longest.events.size());
    }
  }

  private void run(NamespaceQueue queue) {
    try {
      for (var next = nextOrEnd(queue); next.isPresent(); next = nextOrEnd(queue)) {
        if (write(next.get(), queue)) {
          removeFirst(queue);
        } else {
          Thread.sleep(RETRY_INTERVAL);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the next Event, or removes the queue if it is empty. */
  private synchronized Optional<QueuedEvent> nextOrEnd(NamespaceQueue queue) {
    if (queue.events.isEmpty()) {
      queues.remove(queue.namespace);
      if (queue.dropped > 0) {
        LOG.warn(
            "{} Kubernetes Events in namespace {} were dropped; their messages are in this log",
            queue.dropped,
            queue.namespace);
      }
    }
    return Optional.ofNullable(queue.events.peek());
  }

  private synchronized void removeFirst(NamespaceQueue queue) {
    queue.events.remove();
    size--;
  }

  /**
   * A namespace whose last request was slow gets a longer timeout, and a permit from a separate
   * pool, so that it does not hold up the others.
   *
   * @return false if it has to be tried again
   */
  private boolean write(QueuedEvent event, NamespaceQueue queue) throws InterruptedException {
    var permits = queue.hangs ? hangingPermits : answeringPermits;
    var timeout = queue.hangs ? RequestTimeout.LONGEST : RequestTimeout.USUAL;
    permits.acquire();
    long began = System.nanoTime();
    try {
      return create(event, timeout);
    } finally {
      queue.hangs = System.nanoTime() - began >= RequestTimeout.USUAL.toNanos();
      permits.release();
    }
  }

  /** Whether the Event was written, or permanently rejected. */
  private static boolean create(QueuedEvent queued, Duration timeout) {
    try {
      RequestTimeout.withTimeout(queued.client(), timeout).resource(queued.event()).create();
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return true; // An earlier attempt timed out, but succeeded.
      }
      boolean refused = e.getCode() >= 400 && e.getCode() < 500 && e.getCode() != TOO_MANY_REQUESTS;
      if (refused) {
        LOG.warn("Kubernetes Event not written: {}", ApiServerErrors.of(e));
      }
      return refused;
    } catch (IllegalStateException e) {
      LOG.debug("Kubernetes Event not written: its client is closed", e);
      return true;
    } catch (RuntimeException e) {
      // Vert.x throws its own exceptions for closed connections. The thread must survive
      // them.
      LOG.debug("Kubernetes Event not written yet", e);
      return false;
    }
  }
}
