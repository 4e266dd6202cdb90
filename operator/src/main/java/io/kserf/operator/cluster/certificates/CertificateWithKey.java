package io.kserf.operator.cluster.certificates;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.util.io.pem.PemReader;
import org.jspecify.annotations.Nullable;

/**
 * A certificate with its private key.
 *
 * @param chain the certificate, then those of its intermediate issuers
 */
record CertificateWithKey(List<X509Certificate> chain, PrivateKey key) {
  CertificateWithKey {
    chain = List.copyOf(chain);
  }

  /** Parses a certificate and its key. Empty if either is missing or unreadable. */
  static Optional<CertificateWithKey> read(@Nullable String certificate, @Nullable String key) {
    if (key == null) {
      return Optional.empty();
    }
    var chain = parseCertificates(certificate);
    try (var reader = new PemReader(new StringReader(key))) {
      var block = reader.readPemObject();
      if (block == null || chain.isEmpty()) {
        return Optional.empty();
      }
      var algorithm = chain.getFirst().getPublicKey().getAlgorithm();
      var privateKey =
          KeyFactory.getInstance(algorithm)
              .generatePrivate(new PKCS8EncodedKeySpec(block.getContent()));
      return Optional.of(new CertificateWithKey(chain, privateKey));
    } catch (IOException | GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /** All certificates of a PEM text; none if it is missing or unreadable. */
  static List<X509Certificate> parseCertificates(@Nullable String text) {
    if (text == null) {
      return List.of();
    }
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)))
          .stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (GeneralSecurityException e) {
      return List.of();
    }
  }

  X509Certificate certificate() {
    return chain.getFirst();
  }

  /** Whether each certificate is signed by the next, and the last one by this authority. */
  boolean isSignedBy(X509Certificate authority) {
    try {
      for (int i = 0; i < chain.size(); i++) {
        var issuer = i + 1 < chain.size() ? chain.get(i + 1) : authority;
        if (!chain.get(i).equals(authority)) {
          chain.get(i).verify(issuer.getPublicKey());
        }
      }
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Whether the chain is valid now and stays valid for at least the given duration. */
  boolean isValidFor(Instant now, Duration atLeast) {
    return chain.stream()
        .allMatch(
            each ->
                each.getNotAfter().toInstant().isAfter(now.plus(atLeast))
                    && !each.getNotBefore().toInstant().isAfter(now));
  }

  String certificatePem() {
    return toPem(chain);
  }

  /** The private key in PKCS#8 PEM. */
  String keyPem() {
    return pem("PRIVATE KEY", key.getEncoded());
  }

  static String toPem(List<X509Certificate> certificates) {
    var text = new StringBuilder();
    try {
      for (var certificate : certificates) {
        text.append(pem("CERTIFICATE", certificate.getEncoded()));
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    return text.toString();
  }

  private static String pem(String label, byte[] content) {
    var lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }

  /** Omits the key. */
  @Override
  public String toString() {
    return "CertificateWithKey[%s]".formatted(certificate().getSubjectX500Principal());
  }
}
