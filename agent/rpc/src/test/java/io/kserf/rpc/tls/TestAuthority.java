package io.kserf.rpc.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority for a test, with EC keys unless others are given. */
public final class TestAuthority {
  private static final Duration DAY = Duration.ofDays(1);

  private final AtomicLong lastSerial = new AtomicLong();
  private final X500Name name;
  private final KeyPair keys;
  private final X509Certificate certificate;

  public TestAuthority(String name) {
    this.name = new X500Name("CN=" + name);
    this.keys = ecKeys();
    this.certificate = sign(this.name, keys, List.of(), true, from(DAY.negated()), from(DAY));
  }

  /** Writes the CA's certificate to a new file in the directory. */
  public Path certificateIn(Path directory) {
    return TestCertificate.write(directory, "ca", certificate);
  }

  /** A certificate for host names and IP addresses, valid for a day. */
  public TestCertificate issue(String... names) {
    return issue(ecKeys(), names);
  }

  public TestCertificate issue(KeyPair subject, String... names) {
    return issue(subject, from(DAY.negated()), from(DAY), names);
  }

  /** A certificate that has expired. */
  public TestCertificate issueExpired(String... names) {
    return issue(ecKeys(), from(DAY.multipliedBy(-2)), from(DAY.negated()), names);
  }

  private TestCertificate issue(KeyPair subject, Date notBefore, Date notAfter, String... names) {
    var signed = sign(new X500Name("CN=test"), subject, List.of(names), false, notBefore, notAfter);
    return new TestCertificate(List.of(signed), subject);
  }

  private X509Certificate sign(
      X500Name subject,
      KeyPair subjectKeys,
      List<String> names,
      boolean authority,
      Date notBefore,
      Date notAfter) {
    var builder =
        new JcaX509v3CertificateBuilder(
            name,
            BigInteger.valueOf(lastSerial.incrementAndGet()),
            notBefore,
            notAfter,
            subject,
            subjectKeys.getPublic());
    try {
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
      if (!names.isEmpty()) {
        builder.addExtension(Extension.subjectAlternativeName, false, alternatives(names));
      }
      var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
      return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (OperatorCreationException | GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static GeneralNames alternatives(List<String> names) {
    return new GeneralNames(
        names.stream()
            .map(
                each ->
                    new GeneralName(
                        Character.isDigit(each.charAt(0))
                            ? GeneralName.iPAddress
                            : GeneralName.dNSName,
                        each))
            .toArray(GeneralName[]::new));
  }

  private static Date from(Duration now) {
    return Date.from(Instant.now().plus(now));
  }

  static KeyPair ecKeys() {
    return keys("EC");
  }

  /** Generating an RSA key takes a second, so all tests share one. */
  private static final class RsaKeys {
    static final KeyPair SHARED = newKeys("RSA");
  }

  /**
   * @param algorithm RSA, EC (on P-256) or Ed25519
   */
  static KeyPair keys(String algorithm) {
    return algorithm.equals("RSA") ? RsaKeys.SHARED : newKeys(algorithm);
  }

  private static KeyPair newKeys(String algorithm) {
    try {
      var generator = KeyPairGenerator.getInstance(algorithm);
      switch (algorithm) {
        case "RSA" -> generator.initialize(2048); // Larger keys take seconds to generate.
        case "EC" -> generator.initialize(new ECGenParameterSpec("secp256r1"));
        default -> {}
      }
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  static Path newFile(Path directory, String name) {
    try {
      return Files.createTempFile(Files.createDirectories(directory), name, ".pem");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
