package io.kserf.operator.healing.steps;

import io.kserf.operator.kubernetes.Digest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A cache of HTTP clients, keyed by the certificate authorities that they trust. Thread-safe. */
public final class HttpClients {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Beyond this size the cache must contain obsolete clients, so it is cleared. */
  private static final int MAX_CLIENTS = 16;

  private final Map<String, HttpClient> clients = new HashMap<>(); // guarded by this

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

  private static HttpClient client(Optional<byte[]> authorities) {
    var client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(CONNECT_TIMEOUT)
            .executor(task -> Thread.ofVirtual().name("healing-webhook").start(task));
    authorities.map(HttpClients::context).ifPresent(client::sslContext);
    return client.build();
  }

  private static SSLContext context(byte[] authorities) {
    try {
      var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (var certificate :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(authorities))) {
        trusted.setCertificateEntry(Integer.toString(trusted.size()), certificate);
      }
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      var context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new StepException("ca.crt contains no PEM certificates");
    }
  }
}
