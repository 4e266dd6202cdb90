package io.kserf.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.kserf.cli.json.GoJson;
import io.kserf.rpc.protocol.RpcComparison;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * Serves the page and its data by HTTP, see docs/ui.md. Nothing can be changed by it: it answers
 * only GET requests.
 */
public final class UiServer implements AutoCloseable {
  /**
   * What a browser sends that was told to open this server. Another site can give one of its own
   * names this server's address, and then read the answers (DNS rebinding). An address or {@code
   * localhost} cannot be such a name.
   *
   * <p>With a password or TLS every name is safe: browsers send a password only to the name for
   * which it was typed, and refuse a certificate that is for another name.
   */
  private static final Pattern SAFE_HOST =
      Pattern.compile("(localhost|[0-9.]+|\\[[0-9a-fA-F:.]+])(:[0-9]+)?");

  /** Scripts, styles and data from this server only, and nothing written into the page itself. */
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  private static final Pattern PAGE_FILE = Pattern.compile("/([a-z]+[.](html|css|js|svg))");

  /**
   * Of the JDK's server, which has none by default: clients without a password must not use up the
   * files and memory of an agent. The time is in seconds, for the client to send its request.
   */
  private static final Map<String, String> LIMITS =
      Map.of("jdk.httpserver.maxConnections", "100", "sun.net.httpserver.maxReqTime", "30");

  /** How soon a closed browser is noticed. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

  private final HttpServer server;
  private final ClusterFeed feed;
  private final SharedComparison comparison;
  private final boolean checksHost;

  private UiServer(
      HttpServer server, ClusterFeed feed, SharedComparison comparison, boolean checksHost) {
    this.server = server;
    this.feed = feed;
    this.comparison = comparison;
    this.checksHost = checksHost;
  }

  /** For all who can connect. */
  public static UiServer start(
      InetSocketAddress address, ClusterFeed feed, Supplier<RpcComparison> comparison)
      throws IOException {
    return start(address, feed, comparison, List.of(), Optional.empty());
  }

  /**
   * @param address port 0 for a free one
   * @param comparison asks the members how they see the cluster
   * @param passwords clients need one of them, with any user name; empty if they need none
   * @param tls empty for plain HTTP; its default parameters say whether clients need a certificate
   * @throws IOException if the server cannot listen there
   */
  public static UiServer start(
      InetSocketAddress address,
      ClusterFeed feed,
      Supplier<RpcComparison> comparison,
      List<String> passwords,
      Optional<SSLContext> tls)
      throws IOException {
    LIMITS.forEach(System::setProperty);
    HttpServer http = create(address, tls);
    http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    boolean isOpen = passwords.isEmpty() && tls.isEmpty();
    var server = new UiServer(http, feed, new SharedComparison(comparison), isOpen);
    var context = http.createContext("/", server::handle);
    if (!passwords.isEmpty()) {
      context.setAuthenticator(new PasswordCheck(passwords));
    }
    http.start();
    return server;
  }

  private static HttpServer create(InetSocketAddress address, Optional<SSLContext> tls)
      throws IOException {
    if (tls.isEmpty()) {
      return HttpServer.create(address, 0);
    }
    HttpsServer https = HttpsServer.create(address, 0);
    https.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
    return https;
  }

  private static final class PasswordCheck extends BasicAuthenticator {
    private final List<byte[]> passwords;

    PasswordCheck(List<String> passwords) {
      super("Serf cluster", UTF_8);
      this.passwords = passwords.stream().map(each -> each.getBytes(UTF_8)).toList();
    }

    /** Takes the same time wherever the passwords differ. */
    @Override
    public boolean checkCredentials(String user, String password) {
      byte[] offered = password.getBytes(UTF_8);
      return passwords.stream().anyMatch(each -> MessageDigest.isEqual(each, offered));
    }
  }

  public InetSocketAddress address() {
    return server.getAddress();
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Headers headers = exchange.getResponseHeaders();
      headers.set("Content-Security-Policy", CONTENT_SECURITY_POLICY);
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("Referrer-Policy", "no-referrer");
      headers.set("Cache-Control", "no-store");
      String host = exchange.getRequestHeaders().getFirst("Host");
      if (!exchange.getRequestMethod().equals("GET")) {
        headers.set("Allow", "GET");
        exchange.sendResponseHeaders(405, -1);
      } else if (checksHost && (host == null || !SAFE_HOST.matcher(host).matches())) {
        answer(exchange, 403, "Open this page by its IP address, or as localhost.\n");
      } else {
        get(exchange);
      }
    }
  }

  private void get(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    switch (path) {
      case "/" -> file(exchange, "/index.html");
      case "/api/members" -> {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, 0);
        GoJson.printLine(print(exchange), feed.state().toJson());
      }
      case "/api/stream" -> stream(exchange);
      case "/api/comparison" -> compare(exchange);
      default -> file(exchange, path);
    }
  }

  private static void file(HttpExchange exchange, String path) throws IOException {
    var name = PAGE_FILE.matcher(path);
    try (InputStream in =
        name.matches() ? UiServer.class.getResourceAsStream("page/" + name.group(1)) : null) {
      if (in == null) {
        answer(exchange, 404, "There is no such page.\n");
        return;
      }
      exchange.getResponseHeaders().set("Content-Type", TYPES.get(name.group(2)));
      exchange.sendResponseHeaders(200, 0);
      in.transferTo(exchange.getResponseBody());
    }
  }

  private void compare(HttpExchange exchange) throws IOException {
    String text;
    try {
      text = comparison.text();
    } catch (RuntimeException e) {
      answer(exchange, 502, e.getMessage() + "\n");
      return;
    }
    answer(exchange, 200, text);
  }

  /** Server-sent events: {@code state} with everything, then {@code change} for each change. */
  private void stream(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    PrintStream out = print(exchange);
    ClusterState sent = feed.state();
    send(out, "state", sent.toJson());
    try {
      while (!out.checkError()) {
        ClusterState newest = feed.awaitNewerThan(sent, KEEP_ALIVE);
        if (newest == sent) {
          out.print(":\n\n"); // A comment.
        } else {
          send(out, "change", newest.toJsonSince(sent));
        }
        sent = newest;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void send(PrintStream out, String event, Map<String, Object> data) {
    out.print("event: " + event + "\ndata: ");
    GoJson.printLine(out, data);
    out.println();
  }

  private static PrintStream print(HttpExchange exchange) {
    return new PrintStream(exchange.getResponseBody(), false, UTF_8);
  }

  private static void answer(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = text.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }
}
