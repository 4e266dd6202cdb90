package io.kserf.operator.kube;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * A proxy between a client and the real API server on loopback: forwards requests and counts them,
 * and answers itself where a test wants an error that the real server seldom returns. One request
 * per connection.
 */
public final class FaultyProxy implements AutoCloseable {
  private final ServerSocket server;
  private final int target;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final Set<Socket> silent = ConcurrentHashMap.newKeySet();
  private final AtomicInteger requests = new AtomicInteger();
  private final ConcurrentMap<Integer, AtomicInteger> answers = new ConcurrentHashMap<>();
  private volatile Function<String, Optional<String>> fault = line -> Optional.empty();

  private FaultyProxy(ServerSocket server, int target) {
    this.server = server;
    this.target = target;
  }

  static FaultyProxy before(int port) {
    try {
      var server = new ServerSocket(0, 100, InetAddress.getByName("127.0.0.1"));
      var proxy = new FaultyProxy(server, port);
      Thread.ofVirtual().start(proxy::accept);
      return proxy;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  /**
   * Sets which requests it answers itself.
   *
   * @param fault returns the answer to a request line, or an empty value to forward the request
   */
  public void answers(Function<String, Optional<String>> fault) {
    this.fault = fault;
  }

  /** Forwards all requests again. */
  public void forwardsEverything() {
    answers(line -> Optional.empty());
  }

  /** Cuts all connections, watches among them. */
  public void cut() {
    open.forEach(FaultyProxy::close);
  }

  /** Forwards nothing more on the open connections and does not close them, like a dead server. */
  public void silence() {
    silent.addAll(open);
  }

  /** How many requests there were so far. */
  public int requests() {
    return requests.get();
  }

  /** How many answers there were with this status. */
  public int answers(int status) {
    var count = answers.get(status);
    return count == null ? 0 : count.get();
  }

  /**
   * A response like the API server's.
   *
   * @param headers lines that end with a line feed; may be empty
   */
  public static String answer(int status, String reason, String headers) {
    var body =
        "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"reason\":\"%s\",\"code\":%d}"
            .formatted(reason, status);
    return "HTTP/1.1 %d %s\n%sContent-Type: application/json\nConnection: close\nContent-Length: %d\n\n"
            .formatted(status, reason, headers, body.length())
            .replace("\n", "\r\n")
        + body;
  }

  private void accept() {
    try {
      while (true) {
        var client = server.accept();
        open.add(client);
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException e) {
      // The test has finished.
    }
  }

  private void serve(Socket client) {
    try (client) {
      var head = head(client.getInputStream());
      if (head.isEmpty()) {
        return;
      }
      requests.incrementAndGet();
      var answer = fault.apply(head.lines().findFirst().orElse(""));
      if (answer.isPresent()) {
        count(answer.get());
        client.getOutputStream().write(answer.get().getBytes(StandardCharsets.UTF_8));
        return;
      }
      try (var real = trustingContext().getSocketFactory().createSocket("127.0.0.1", target)) {
        open.add(real);
        real.getOutputStream().write(forOneRequest(head).getBytes(StandardCharsets.ISO_8859_1));
        Thread.ofVirtual().start(() -> pass(client, real));
        var start = head(real.getInputStream());
        count(start);
        client.getOutputStream().write(start.getBytes(StandardCharsets.ISO_8859_1));
        copy(real, client);
        open.remove(real);
      }
    } catch (IOException e) {
      // The client or the API server has closed its connection.
    } finally {
      open.remove(client);
    }
  }

  /** Forwards what the client sends after its headers; the API server ends the connection. */
  private void pass(Socket client, Socket real) {
    try {
      copy(client, real);
      real.close();
    } catch (IOException e) {
      close(real);
    }
  }

  private void copy(Socket from, Socket to) throws IOException {
    var in = from.getInputStream();
    var buffer = new byte[8192];
    for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
      if (!silent.contains(from)) {
        to.getOutputStream().write(buffer, 0, n);
      }
    }
  }

  private static String forOneRequest(String head) {
    // With any other value the next request would use the same connection.
    return head.toLowerCase(Locale.ROOT).contains("upgrade: websocket")
        ? head
        : head.replaceAll("(?i)\r\nconnection:[^\r]*", "")
            .replaceFirst("\r\n", "\r\nConnection: close\r\n");
  }

  private void count(String answer) {
    if (answer.length() > 12) {
      answers
          .computeIfAbsent(Integer.valueOf(answer.substring(9, 12)), status -> new AtomicInteger())
          .incrementAndGet();
    }
  }

  /** Reads the headers, including the empty line at their end; empty if there is none. */
  private static String head(InputStream in) throws IOException {
    var head = new StringBuilder();
    for (int next = in.read(); next >= 0; next = in.read()) {
      head.append((char) next);
      if (next == '\n'
          && head.length() >= 4
          && head.substring(head.length() - 4).equals("\r\n\r\n")) {
        return head.toString();
      }
    }
    return "";
  }

  private static SSLContext trustingContext() {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new Trusting()}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // It is closed.
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    cut();
  }

  /** The API server of a test has a self-signed certificate. */
  private static final class Trusting implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
