package io.kserf.operator.healing.steps;

import io.kserf.operator.common.util.Digest;
import io.kserf.rpc.tls.SslContexts;
import java.net.http.HttpClient;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A cache of HTTP clients, keyed by the certificate authorities that they trust. Thread-safe. */
public final class HttpClients {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Beyond this size the cache must contain obsolete clients, so it is cleared. */
  private static final int MAX_CLIENTS = 16;

  private final Map<String, HttpClient> clients = new HashMap<>(); // guarded by this
  private final Duration connectTimeout;

  public HttpClients() {
    this(CONNECT_TIMEOUT);
  }

  HttpClients(Duration connectTimeout) {
    this.connectTimeout = connectTimeout;
  }

  /**
   * @param authorities certificates in PEM; empty for the public ones
   * @throws StepException if they cannot be parsed
   */
  synchronized HttpClient trusting(Optional<byte[]> authorities) {
    if (clients.size() > MAX_CLIENTS) {
      clients.clear();
    }
    return clients.computeIfAbsent(
        authorities.map(Digest::of).orElse(""), _ -> client(authorities));
  }

  private HttpClient client(Optional<byte[]> authorities) {
    var client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(connectTimeout)
            .executor(task -> Thread.ofVirtual().name("healing-webhook").start(task));
    authorities.map(HttpClients::context).ifPresent(client::sslContext);
    return client.build();
  }

  private static SSLContext context(byte[] authorities) {
    try {
      return SslContexts.trusting(authorities);
    } catch (CertificateException e) {
      throw new StepException("ca.crt contains no PEM certificates");
    }
  }
}
