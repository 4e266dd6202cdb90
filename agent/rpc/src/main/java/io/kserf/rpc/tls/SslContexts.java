package io.kserf.rpc.tls;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the JDK's TLS contexts with certificates in PEM. */
public final class SslContexts {
  static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  /** By default the JDK keeps the sessions of the last 20,480 connections for a day. */
  private static final int MAX_CLIENT_SESSIONS = 256;

  private SslContexts() {}

  /**
   * @param clientCa the CAs that are trusted for clients; empty if clients need no certificate
   */
  static SSLContext ofServer(
      SingleCertificateKeyManager keyManager, Optional<Path> clientCa, Consumer<String> warnings) {
    return of(
        Optional.of(keyManager), clientCa.map(file -> trustManagers(file, warnings)).orElse(null));
  }

  /**
   * @param ca the trusted CAs; empty to use the Java runtime's trust store
   * @param serverName the name that a server's certificate must contain; empty to use the host that
   *     is dialed
   */
  static SSLContext ofClient(
      Optional<SingleCertificateKeyManager> keyManager,
      Optional<Path> ca,
      String serverName,
      Consumer<String> warnings) {
    TrustManager[] trust =
        ca.map(file -> trustManagers(file, warnings)).orElseGet(SslContexts::defaultTrustManagers);
    for (int i = 0; i < trust.length; i++) {
      if (trust[i] instanceof X509ExtendedTrustManager jdk) {
        trust[i] = new NamedServerCheck(jdk, serverName);
      }
    }
    var context = of(keyManager, trust);
    context.getClientSessionContext().setSessionCacheSize(MAX_CLIENT_SESSIONS);
    return context;
  }

  /**
   * Returns a client context that trusts only these authorities.
   *
   * @throws CertificateException if the PEM text contains no valid certificate
   */
  public static SSLContext trusting(byte[] authorities) throws CertificateException {
    var certificates =
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(authorities));
    if (certificates.isEmpty()) {
      throw new CertificateException("there is no certificate");
    }
    return of(
        Optional.empty(),
        trustManagers(certificates.stream().map(X509Certificate.class::cast).toList()));
  }

  /** Returns a client context in which this manager decides which servers are trusted. */
  public static SSLContext trusting(TrustManager manager) {
    return of(Optional.empty(), new TrustManager[] {manager});
  }

  private static SSLContext of(
      Optional<SingleCertificateKeyManager> keyManager, TrustManager @Nullable [] trust) {
    KeyManager @Nullable [] keys = keyManager.map(each -> new KeyManager[] {each}).orElse(null);
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(keys, trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  private static TrustManager[] trustManagers(Path file, Consumer<String> warnings) {
    return trustManagers(Certificates.read("the CA's certificate", file, warnings));
  }

  private static TrustManager[] trustManagers(List<X509Certificate> authorities) {
    Set<TrustAnchor> anchors =
        authorities.stream()
            .map(certificate -> new TrustAnchor(certificate, null))
            .collect(Collectors.toSet());
    try {
      var parameters = new PKIXBuilderParameters(anchors, new X509CertSelector());
      // Private CAs rarely publish revocation lists.
      parameters.setRevocationEnabled(false);
      var factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(new CertPathTrustManagerParameters(parameters));
      return factory.getTrustManagers();
    } catch (GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  private static TrustManager[] defaultTrustManagers() {
    try {
      var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init((KeyStore) null);
      return factory.getTrustManagers();
    } catch (GeneralSecurityException e) {
      throw unavailable(e);
    }
  }

  private static TlsException unavailable(GeneralSecurityException e) {
    return new TlsException("this Java runtime has no TLS: " + e.getMessage(), "", e);
  }
}
