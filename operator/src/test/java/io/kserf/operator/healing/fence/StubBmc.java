package io.kserf.operator.healing.fence;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.kserf.operator.cluster.certificates.OperatorTestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** A Redfish BMC on loopback, with the quirks that a test turns on. */
public final class StubBmc implements AutoCloseable {
  public static final String PASSWORD = "correct-horse";

  private static final String SYSTEMS = "/redfish/v1/Systems";

  /** The UUID of each system, by its ID. */
  public final Map<String, String> uuids = new ConcurrentSkipListMap<>();

  /** The power state of each system, by its ID; On if it has no entry. */
  public final Map<String, String> power = new ConcurrentHashMap<>();

  /** The reset requests, as {@code ID TYPE}. */
  public final List<String> resets = new CopyOnWriteArrayList<>();

  final AtomicInteger requests = new AtomicInteger();

  /** The statuses of the next responses to reset requests; 204 after these. */
  final Queue<Integer> resetStatuses = new ConcurrentLinkedQueue<>();

  /** The bodies that replace a system in the next responses after a reset request. */
  final Queue<String> bodiesAfterReset = new ConcurrentLinkedQueue<>();

  /** The number of requests that are refused next, although their password is correct. */
  public final AtomicInteger spuriousRefusals = new AtomicInteger();

  volatile boolean obeys = true;
  volatile String resetServer = "";

  private final OperatorTestAuthority authority = new OperatorTestAuthority();
  private String certificate;
  private final HttpsServer server;

  /**
   * @param certificateName the name in the BMC's certificate
   */
  public StubBmc(String certificateName) throws IOException {
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    server.setHttpsConfigurator(
        new HttpsConfigurator(authority.server(certificateName, pem -> certificate = pem)));
    server.createContext("/", this::handle);
    server.start();
  }

  /** Returns the content of a Secret that trusts this BMC's CA. */
  public Map<String, String> secret() {
    var url = "https://localhost:" + server.getAddress().getPort();
    return new HashMap<>(
        Map.of(
            "url",
            url,
            "username",
            "admin",
            "password",
            PASSWORD,
            "ca.crt",
            authority.certificate()));
  }

  String certificate() {
    return certificate;
  }

  private void handle(HttpExchange exchange) throws IOException {
    requests.incrementAndGet();
    var path = exchange.getRequestURI().getPath();
    var id = path.replaceFirst("^" + SYSTEMS + "/([^/]*).*", "$1");
    var expected =
        "Basic " + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(UTF_8));
    var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (path.equals("/redfish/v1/")) {
      respond(exchange, 200, "{'Systems': {'@odata.id': '%s/'}}".formatted(SYSTEMS));
    } else if (!expected.equals(exchange.getRequestHeaders().getFirst("Authorization"))
        || spuriousRefusals.getAndDecrement() > 0) {
      respond(
          exchange,
          401,
          "{'error': 'you sent %s'}"
              .formatted(exchange.getRequestHeaders().getFirst("Authorization")));
    } else if (path.equals(SYSTEMS + "/")) {
      exchange.getResponseHeaders().set("Location", SYSTEMS);
      respond(exchange, 308, "");
    } else if (path.equals(SYSTEMS)) {
      var members =
          uuids.keySet().stream()
              .map(member -> "{'@odata.id': '%s/%s'}".formatted(SYSTEMS, member));
      respond(exchange, 200, members.collect(Collectors.joining(",", "{'Members': [", "]}")));
    } else if (exchange.getRequestMethod().equals("POST")) {
      var type = body.replaceFirst(".*:\"(\\w+)\"}", "$1");
      resets.add(id + " " + type);
      if (obeys) {
        power.put(id, type.equals("On") ? "On" : "Off");
      }
      respond(exchange, Objects.requireNonNullElse(resetStatuses.poll(), 204), "");
    } else if (!resets.isEmpty() && !bodiesAfterReset.isEmpty()) {
      respond(exchange, 200, bodiesAfterReset.remove());
    } else {
      respond(
          exchange,
          200,
          "{'UUID': '%s', 'PowerState': '%s', 'Actions': {'#ComputerSystem.Reset': {'target': '%s/reset'}}}"
              .formatted(uuids.get(id), power.getOrDefault(id, "On"), resetServer + path));
    }
  }

  private static void respond(HttpExchange exchange, int status, String json) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, json.isEmpty() ? -1 : json.length());
      exchange.getResponseBody().write(json.replace('\'', '"').getBytes(UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
