package io.kserf.rpc.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Checks server certificates as the JDK does, but also accepts names with an underscore. Docker
 * gives services such names and other clients accept them, but the JDK rejects every certificate
 * for them.
 */
final class NamedServerCheck extends X509ExtendedTrustManager {
  private static final int DNS_NAME = 2;

  private final X509ExtendedTrustManager jdk;
  private final String serverName;

  /**
   * @param serverName the name that a certificate must contain; empty to use the host that is
   *     dialed
   */
  NamedServerCheck(X509ExtendedTrustManager jdk, String serverName) {
    this.jdk = jdk;
    this.serverName = serverName;
  }

  static boolean isNeededFor(String name) {
    return name.indexOf('_') >= 0;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    String name = expectedName(((SSLSocket) socket).getHandshakeSession());
    if (isNeededFor(name)) {
      jdk.checkServerTrusted(chain, authType);
      requireName(name, chain[0]);
    } else {
      jdk.checkServerTrusted(chain, authType, socket);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    String name = expectedName(engine.getHandshakeSession());
    if (isNeededFor(name)) {
      jdk.checkServerTrusted(chain, authType);
      requireName(name, chain[0]);
    } else {
      jdk.checkServerTrusted(chain, authType, engine);
    }
  }

  private String expectedName(SSLSession handshake) {
    @Nullable String dialed = handshake.getPeerHost();
    return !serverName.isEmpty() ? serverName : dialed == null ? "" : dialed;
  }

  /** A wildcard matches exactly the first label (RFC 9525 §6.3). */
  private static void requireName(String name, X509Certificate certificate)
      throws CertificateException {
    var names = certificate.getSubjectAlternativeNames();
    String parentDomain = name.substring(Math.max(0, name.indexOf('.')));
    for (List<?> alternativeName : names == null ? List.<List<?>>of() : names) {
      if (alternativeName.get(0).equals(DNS_NAME)
          && alternativeName.get(1) instanceof String pattern
          && (pattern.equalsIgnoreCase(name)
              || parentDomain.startsWith(".") && pattern.equalsIgnoreCase("*" + parentDomain))) {
        return;
      }
    }
    throw new CertificateException(
        "No subject alternative DNS name matching " + name + " found."); // As in the JDK.
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    jdk.checkServerTrusted(chain, authType);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    jdk.checkClientTrusted(chain, authType, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    jdk.checkClientTrusted(chain, authType, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    jdk.checkClientTrusted(chain, authType);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return jdk.getAcceptedIssuers();
  }
}
