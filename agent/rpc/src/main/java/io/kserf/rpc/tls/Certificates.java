package io.kserf.rpc.tls;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.function.Consumer;

/** Reads the certificates in a PEM file, in file order. */
final class Certificates {
  private Certificates() {}

  /**
   * @param fileRole describes the file in error messages
   * @param warnings receives a line for each certificate that is not currently valid. That is not
   *     an error, because the peer's clock decides.
   */
  static List<X509Certificate> read(String fileRole, Path file, Consumer<String> warnings) {
    List<X509Certificate> certificates = new ArrayList<>();
    for (Pem block : Pem.read(fileRole, file)) {
      if (block.label().equals("CERTIFICATE") || block.label().equals("X509 CERTIFICATE")) {
        certificates.add(certificate(fileRole, file, block));
      }
    }
    if (certificates.isEmpty()) {
      throw new TlsException(
          "%s %s contains no certificate".formatted(fileRole, file),
          "expected a block 'BEGIN CERTIFICATE'",
          null);
    }
    var now = new Date();
    for (X509Certificate certificate : certificates) {
      if (certificate.getNotAfter().before(now)) {
        warnings.accept(
            "%s %s expired at %s: renew it"
                .formatted(fileRole, file, certificate.getNotAfter().toInstant()));
      } else if (certificate.getNotBefore().after(now)) {
        warnings.accept(
            "%s %s is valid only from %s: check this machine's clock"
                .formatted(fileRole, file, certificate.getNotBefore().toInstant()));
      }
    }
    return certificates;
  }

  private static X509Certificate certificate(String fileRole, Path file, Pem block) {
    try {
      var factory = CertificateFactory.getInstance("X.509");
      return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.der()));
    } catch (CertificateException e) {
      throw new TlsException(
          "%s %s cannot be read: %s".formatted(fileRole, file, e.getMessage()),
          "was the file truncated or edited?",
          e);
    }
  }
}
