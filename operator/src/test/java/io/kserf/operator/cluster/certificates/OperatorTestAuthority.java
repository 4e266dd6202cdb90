package io.kserf.operator.cluster.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** A certificate authority that is not the operator's. */
public final class OperatorTestAuthority {
  private final CertificateAuthority authority =
      CertificateAuthority.create(
          "corporate", Instant.now(), Duration.ofDays(365), new SecureRandom());

  /** In PEM. */
  public String certificate() {
    return authority.identity().certificatePem();
  }

  /** The data of a TLS Secret, in PEM. */
  public Map<String, String> issue(String dnsName, boolean server) {
    var issued =
        authority.issue(
            dnsName,
            dnsName,
            server ? KeyPurposeId.id_kp_serverAuth : KeyPurposeId.id_kp_clientAuth,
            Instant.now(),
            Duration.ofDays(90));
    return Map.of(
        "ca.crt",
        CertificateWithKey.toPem(List.of(authority.identity().certificate())),
        "tls.crt",
        issued.certificatePem(),
        "tls.key",
        issued.keyPem());
  }

  /** The TLS context of a server with a certificate of this authority. */
  public SSLContext server(String dnsName) {
    return server(dnsName, _ -> {});
  }

  /**
   * Like {@link #server(String)}, and also passes the server's certificate, in PEM, to the caller.
   */
  public SSLContext server(String dnsName, Consumer<String> certificate) {
    var issued =
        authority.issue(
            dnsName, dnsName, KeyPurposeId.id_kp_serverAuth, Instant.now(), Duration.ofDays(90));
    certificate.accept(issued.certificatePem());
    try {
      var none = new char[0];
      var store = KeyStore.getInstance("PKCS12");
      store.load(null, none);
      store.setKeyEntry(
          dnsName, issued.key(), none, issued.chain().toArray(X509Certificate[]::new));
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, none);
      var context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), null, null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
