package io.kserf.operator.healing.connections;

import io.kserf.connections.sync.SyncReport;
import io.kserf.connections.sync.SyncRequest;
import io.kserf.connections.sync.SyncServer;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.swim.Address;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Sends the list of watched nodes to {@code kserf reset-connections} on every node. A node that has
 * accepted the previous list gets only the changes. For one thread at a time.
 */
final class SyncClient implements AutoCloseable {
  private static final int CONCURRENT_REQUESTS = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .connectTimeout(TIMEOUT.dividedBy(2))
          .executor(Thread::startVirtualThread)
          .build();

  private Map<String, WatchedNode> sent = Map.of();

  /** The reports of the nodes that have accepted {@link #sent}. */
  private Map<String, SyncReport> accepted = Map.of();

  /** Whether this list differs from the last one that was sent. */
  boolean isNew(Map<String, WatchedNode> watched) {
    return !watched.equals(sent);
  }

  /**
   * Sends a list and waits for all responses.
   *
   * @param receivers the address of each node's process, by the node's name
   * @return the reports of the nodes that have accepted the list, by name
   */
  Map<String, SyncReport> send(
      Map<String, WatchedNode> watched,
      boolean isEnforced,
      Map<String, Address> receivers,
      byte[] key) {
    var all = new SyncRequest(isEnforced, true, List.copyOf(watched.values()), List.of()).encode();
    var changes =
        new SyncRequest(
                isEnforced,
                false,
                watched.values().stream()
                    .filter(node -> !node.equals(sent.get(node.name())))
                    .toList(),
                sent.keySet().stream().filter(name -> !watched.containsKey(name)).toList())
            .encode();
    var reports = new ConcurrentHashMap<String, SyncReport>();
    var permits = new Semaphore(CONCURRENT_REQUESTS);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      receivers.forEach(
          (node, address) -> {
            permits.acquireUninterruptibly();
            threads.execute(
                () -> {
                  try {
                    sync(address, accepted.get(node), changes, all, key)
                        .ifPresent(report -> reports.put(node, report));
                  } finally {
                    permits.release();
                  }
                });
          });
    }
    sent = watched;
    accepted = reports;
    return reports;
  }

  private Optional<SyncReport> sync(
      Address address, @Nullable SyncReport previous, byte[] changes, byte[] all, byte[] key) {
    try {
      // Without a valid challenge, the first request only fetches one.
      var response = post(address, previous == null ? "none" : previous.challenge(), changes, key);
      if (response.statusCode() == HttpURLConnection.HTTP_CONFLICT) {
        response = post(address, SyncReport.decode(response.body()).challenge(), all, key);
      }
      return response.statusCode() == HttpURLConnection.HTTP_OK
          ? Optional.of(SyncReport.decode(response.body()))
          : Optional.empty();
    } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private HttpResponse<byte[]> post(Address address, String challenge, byte[] body, byte[] key)
      throws ExecutionException, TimeoutException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + address + SyncRequest.PATH))
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    SyncServer.headers(key, challenge, body).forEach(request::header);
    var response =
        http.sendAsync(
            request.build(),
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofByteArray(), SyncReport.MAX_BYTES));
    try {
      return response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      response.cancel(true);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
