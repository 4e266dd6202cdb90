package io.kserf.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.json.GoJson;
import io.kserf.rpc.protocol.RpcComparison;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Serves the page and its data over HTTP, as described in docs/guides/ui.md. It only answers GET
 * requests.
 */
final class UiServer implements AutoCloseable {
  /**
   * The host names that are safe without a password. Another site could point one of its own names
   * at this server and then read the responses (DNS rebinding), but it cannot do so with an IP
   * address or {@code localhost}. With a password every name is safe, because browsers send a
   * password only to the host for which it was entered.
   */
  private static final Pattern SAFE_HOST =
      Pattern.compile("(localhost|[0-9.]+|\\[[0-9a-fA-F:.]+])(:[0-9]+)?");

  /** Part of every response. The policy allows only this server's files, and no inline code. */
  private static final String HEADERS =
      """
      Allow: GET
      Cache-Control: no-store
      Connection: close
      Content-Security-Policy: default-src 'none'; script-src 'self'; style-src 'self'; \
      img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'
      Referrer-Policy: no-referrer
      X-Content-Type-Options: nosniff
      """;

  private static final String CHALLENGE =
      "WWW-Authenticate: Basic realm=\"Serf cluster\", charset=\"UTF-8\"\n";
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");
  private static final Pattern PAGE_FILE = Pattern.compile("/([a-z]+[.](html|css|js|svg))");

  /** An idle stream sends a comment this often, to detect that the browser has disconnected. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

  /** All open pages share one comparison for this long, because it involves every member. */
  private static final Duration COMPARISON_MAX_AGE = Duration.ofMinutes(1);

  private final ClusterFeed feed;
  private final Supplier<RpcComparison> comparer;
  private final Optional<String> password;
  private final HttpListener server;
  private String comparison = ""; // guarded by this
  private long comparisonExpiry = System.nanoTime(); // guarded by this

  /**
   * Starts the server.
   *
   * @param comparer collects and compares the members' views of the cluster
   * @param password what clients must send, with any user name
   */
  UiServer(
      InetSocketAddress address,
      ClusterFeed feed,
      Supplier<RpcComparison> comparer,
      Optional<String> password)
      throws IOException {
    this.feed = feed;
    this.comparer = comparer;
    this.password = password;
    this.server = new HttpListener(address, this::isAuthorized, this::handle);
  }

  /** Starts a server that needs no password. */
  static UiServer start(
      InetSocketAddress address, ClusterFeed feed, Supplier<RpcComparison> comparer)
      throws IOException {
    return new UiServer(address, feed, comparer, Optional.empty());
  }

  InetSocketAddress address() {
    return server.address();
  }

  @Override
  public void close() {
    server.close();
  }

  private boolean isAuthorized(HttpRequest request) {
    if (password.isEmpty()) {
      return SAFE_HOST.matcher(request.headers().get("Host", "")).matches();
    }
    try {
      String encoded = request.headers().get("Authorization", "").replaceFirst("(?i)^Basic ", "");
      String login = new String(Base64.getDecoder().decode(encoded), UTF_8);
      byte[] offered = login.substring(login.indexOf(':') + 1).getBytes(UTF_8);
      // This comparison takes the same time wherever the passwords differ.
      return MessageDigest.isEqual(offered, password.get().getBytes(UTF_8));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private void handle(HttpRequest request, PrintStream out) {
    if (isAuthorized(request)) {
      route(request, out);
    } else if (password.isPresent()) {
      text(out, 401, "Log in with any user name and the agent's token.");
    } else {
      text(out, 403, "Open this page by its IP address, or as localhost.");
    }
  }

  private void route(HttpRequest request, PrintStream out) {
    if (!request.method().equals(HttpMethod.GET)) {
      text(out, 405, "Only GET requests are allowed.");
      return;
    }
    String path = new QueryStringDecoder(request.uri()).rawPath();
    switch (path) {
      case "/" -> file(out, "/index.html");
      case "/api/members" ->
          GoJson.printLine(head(out, 200, "application/json"), feed.state().toJson());
      case "/api/stream" -> stream(head(out, 200, "text/event-stream"));
      case "/api/comparison" -> compare(out);
      default -> file(out, path);
    }
  }

  private static void file(PrintStream out, String path) {
    var name = PAGE_FILE.matcher(path);
    try (InputStream in =
        name.matches() ? UiServer.class.getResourceAsStream("page/" + name.group(1)) : null) {
      if (in == null) {
        text(out, 404, "This page does not exist.");
      } else {
        in.transferTo(head(out, 200, TYPES.getOrDefault(name.group(2), "")));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void compare(PrintStream out) {
    try {
      text(out, 200, recentComparison());
    } catch (RuntimeException e) {
      text(out, 502, String.valueOf(e.getMessage()));
    }
  }

  private synchronized String recentComparison() {
    if (System.nanoTime() - comparisonExpiry >= 0) {
      comparison = comparer.get().text();
      comparisonExpiry = System.nanoTime() + COMPARISON_MAX_AGE.toNanos();
    }
    return comparison;
  }

  /**
   * Streams server-sent events: one {@code state} with everything, then a {@code change} for each
   * update.
   */
  private void stream(PrintStream out) {
    ClusterState sent = feed.state();
    send(out, "state", sent.toJson());
    try {
      while (!out.checkError()) {
        ClusterState newest = feed.awaitNewerThan(sent, KEEP_ALIVE);
        if (newest == sent) {
          out.print(":\n\n"); // This is a comment, which browsers ignore.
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

  private static void text(PrintStream out, int status, String text) {
    head(out, status, "text/plain").print(text + "\n");
  }

  /** Writes the status line and the headers. The body ends when the connection is closed. */
  private static PrintStream head(PrintStream out, int status, String type) {
    String head = "HTTP/1.1 " + status + " \nContent-Type: " + type + "; charset=utf-8\n";
    return out.append(
        (head + (status == 401 ? CHALLENGE : "") + HEADERS + "\n").replace("\n", "\r\n"));
  }
}
