package io.kserf.operator.healing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * As much of EC2 as fence_aws needs, with the instances i-1 to i-3, whose private DNS names are
 * ip-1.internal to ip-3.internal. As a proxy, it is also the metadata service of i-3.
 */
final class StubEc2 implements AutoCloseable {
  final Set<String> stopped = ConcurrentHashMap.newKeySet();
  private final HttpServer server;

  StubEc2() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            var body = (form.isEmpty() ? "i-3" : answer(form)).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private String answer(String form) {
    var request = new HashMap<String, String>();
    for (var field : form.split("&", -1)) {
      var parts = field.split("=", 2);
      request.put(parts[0], parts[1]);
    }
    var items = new StringBuilder();
    for (var id : List.of("i-1", "i-2", "i-3")) {
      if (isSelected(id, request)) {
        switch (request.get("Action")) {
          case "StopInstances" -> stopped.add(id);
          case "StartInstances" -> stopped.remove(id);
          default ->
              items.append(
                  "<item><instanceId>%s</instanceId><instanceState><name>%s</name></instanceState></item>"
                      .formatted(id, stopped.contains(id) ? "stopped" : "running"));
        }
      }
    }
    return "<Response><reservationSet><item><instancesSet>%s</instancesSet></item></reservationSet></Response>"
        .formatted(items);
  }

  private static boolean isSelected(String id, Map<String, String> request) {
    var value =
        "private-dns-name".equals(request.get("Filter.1.Name"))
            ? id.replace("i-", "ip-") + ".internal"
            : id;
    return request.getOrDefault("InstanceId.1", id).equals(id)
        && request.getOrDefault("Filter.1.Value.1", value).equals(value);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
