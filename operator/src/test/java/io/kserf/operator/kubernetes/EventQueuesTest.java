package io.kserf.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@Order(1)
class EventQueuesTest {
  private final EventQueues queues = new EventQueues();

  /** Notes of the Events that the API server has accepted, by namespace. */
  private final Map<String, CopyOnWriteArrayList<String>> written = new ConcurrentHashMap<>();

  /** Requests to namespaces called {@code slow…} hang until this is counted down. */
  private final CountDownLatch webhookIsBack = new CountDownLatch(1);

  private HttpServer apiServer;
  private KubernetesClient client;

  @BeforeEach
  void startApiServer() throws IOException {
    apiServer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    apiServer.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    apiServer.createContext("/", this::answer);
    apiServer.start();
    client = client();
  }

  private KubernetesClient client() {
    var config =
        new ConfigBuilder()
            .withAutoConfigure(false)
            .withMasterUrl("http://127.0.0.1:" + apiServer.getAddress().getPort())
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  @AfterEach
  void stopApiServer() {
    webhookIsBack.countDown();
    client.close();
    apiServer.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = exchange.getRequestBody().readAllBytes();
      var event = Serialization.unmarshal(new String(body), Event.class);
      var namespace = event.getMetadata().getNamespace();
      if (namespace.startsWith("slow") && webhookIsBack.getCount() > 0) {
        webhookIsBack.await();
        return; // The client has cancelled this request.
      }
      var notes = written.computeIfAbsent(namespace, of -> new CopyOnWriteArrayList<>());
      if (!notes.addIfAbsent(event.getNote())) {
        // The answer to the first request was late, so the Event was sent again.
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_CONFLICT, -1);
        return;
      }
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(201, body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void add(String namespace, String note) {
    queues.add(event(namespace, note), client);
  }

  private static Event event(String namespace, String note) {
    return new EventBuilder()
        .withNewMetadata()
        .withGenerateName("cluster-")
        .withNamespace(namespace)
        .endMetadata()
        .withNote(note)
        .build();
  }

  private void awaitNotes(String namespace, List<String> notes) {
    await().until(() -> notesIn(namespace), notes::equals);
  }

  private List<String> notesIn(String namespace) {
    return Optional.<List<String>>ofNullable(written.get(namespace)).orElse(List.of());
  }

  @Test
  void namespacesWhoseEventsHangDelayNoOthersAndGetTheirEventsInOrderOnceTheyAnswer() {
    var slow =
        IntStream.rangeClosed(0, 2 * EventQueues.MAX_CONCURRENT_REQUESTS)
            .mapToObj(i -> "slow-" + i)
            .toList();
    slow.forEach(namespace -> add(namespace, "first"));
    slow.forEach(namespace -> add(namespace, "second"));

    add("other", "hello");

    awaitNotes("other", List.of("hello"));
    assertThat(webhookIsBack.getCount()).isEqualTo(1);
    webhookIsBack.countDown();
    slow.forEach(namespace -> awaitNotes(namespace, List.of("first", "second")));
  }

  @Test
  void aNamespaceThatHangsTakesNoRoomFromOthers() {
    IntStream.range(0, 2 * EventQueues.CAPACITY).forEach(i -> add("slow", "event " + i));
    var notes = IntStream.range(0, 100).mapToObj(i -> "event " + i).toList();

    notes.forEach(note -> add("other", note));

    awaitNotes("other", notes);
    webhookIsBack.countDown();
    add("slow", "last");
    await().until(() -> notesIn("slow").contains("last"));
    assertThat(written.get("slow"))
        .hasSizeBetween(EventQueues.CAPACITY - notes.size(), EventQueues.CAPACITY)
        .startsWith("event 0", "event 1", "event 2");
  }

  @Test
  void aClientThatWasClosedKeepsNoOtherFromWriting() {
    try (var closed = client()) {
      closed.close();
      queues.add(event("other", "lost"), closed);
    }

    add("other", "hello");

    awaitNotes("other", List.of("hello"));
  }
}
