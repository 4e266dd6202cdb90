package io.kserf.operator.healing.fence.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.rpc.tls.SslContexts;
import java.io.ByteArrayInputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** The certificates that a BMC may present. There is no option to accept any certificate. */
final class BmcTrust {
  private BmcTrust() {}

  /**
   * @param secret {@code tls.crt} pins certificates, and otherwise {@code ca.crt} replaces the
   *     public CAs
   */
  static SSLContext context(Map<String, String> secret) throws GeneralSecurityException {
    if (secret.get("tls.crt") instanceof String pinned) {
      return SslContexts.trusting(new Pinned(parse(pinned)));
    }
    return secret.get("ca.crt") instanceof String authorities
        ? SslContexts.trusting(authorities.getBytes(UTF_8))
        : SSLContext.getDefault();
  }

  private static List<Certificate> parse(String pem) throws CertificateException {
    return List.copyOf(
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(pem.getBytes(UTF_8))));
  }

  /**
   * Accepts exactly these certificates, whatever their names and dates, because a BMC's self-signed
   * certificate rarely names its address. The JDK would add its check of the name to a plain {@code
   * X509TrustManager}.
   */
  private static final class Pinned extends X509ExtendedTrustManager {
    private final List<Certificate> pinned;

    Pinned(List<Certificate> pinned) {
      this.pinned = pinned;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      if (!pinned.contains(chain[0])) {
        throw new CertificateException("the certificate is not pinned");
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("no client is trusted");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
