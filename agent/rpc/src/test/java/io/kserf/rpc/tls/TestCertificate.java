package io.kserf.rpc.tls;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.util.io.pem.PemObject;

/** A certificate and its key, to be written into files. */
public record TestCertificate(List<X509Certificate> chain, KeyPair keys) {
  /** Writes the certificate to a new file in the directory. */
  public Path certificateIn(Path directory) {
    return write(directory, "cert", chain.toArray());
  }

  /** Writes the key in PKCS#8 to a new file in the directory. */
  public Path keyIn(Path directory) {
    return write(directory, "key", pkcs8());
  }

  /** Writes the key in OpenSSL's traditional format, PKCS#1 or SEC1. */
  Path traditionalKeyIn(Path directory) {
    return write(
        directory,
        "key",
        keys.getPrivate() instanceof java.security.interfaces.ECPrivateKey key
            ? new PemObject("EC PRIVATE KEY", sec1(key))
            : keys.getPrivate());
  }

  private static byte[] sec1(java.security.interfaces.ECPrivateKey key) {
    try {
      return new ECPrivateKey(256, key.getS(), SECObjectIdentifiers.secp256r1).getEncoded();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Overwrites the two files of another certificate. */
  public void replace(Path certificateFile, Path keyFile) {
    try {
      Files.writeString(certificateFile, pem(chain.toArray()));
      Files.writeString(keyFile, pem(pkcs8()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes this certificate and its key to the directory, as the files of a server. */
  public ServerTls serverIn(Path directory) {
    return new ServerTls(certificateIn(directory), keyIn(directory), Optional.empty());
  }

  private JcaPKCS8Generator pkcs8() {
    try {
      return new JcaPKCS8Generator(keys.getPrivate(), null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Path write(Path directory, String name, Object... objects) {
    try {
      return Files.writeString(TestAuthority.newFile(directory, name), pem(objects));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String pem(Object... objects) throws IOException {
    var text = new StringWriter();
    try (var out = new JcaPEMWriter(text)) {
      for (Object each : objects) {
        out.writeObject(each);
      }
    }
    return text.toString();
  }
}
