package io.kserf.rpc.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaMiscPEMGenerator;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateKeysTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC", "Ed25519"})
  void keysInPkcs8AreRead(String algorithm) {
    TestCertificate issued = issued(TestAuthority.keys(algorithm));
    assertThat(PrivateKeys.read(issued.keyIn(directory)).getEncoded())
        .isEqualTo(issued.keys().getPrivate().getEncoded());
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  void theOlderFormsHoldTheSameKeys(String algorithm) throws IOException {
    KeyPair keys = TestAuthority.keys(algorithm);
    Path file = issued(keys).traditionalKeyIn(directory);
    assertThat(file).content().startsWith("-----BEGIN %s PRIVATE KEY-----".formatted(algorithm));

    assertSame(PrivateKeys.read(file), keys.getPrivate());
  }

  private static void assertSame(PrivateKey one, PrivateKey other) {
    switch (one) {
      case RSAPrivateKey rsa ->
          assertThat(rsa.getPrivateExponent())
              .isEqualTo(((RSAPrivateKey) other).getPrivateExponent());
      case ECPrivateKey ec -> assertThat(ec.getS()).isEqualTo(((ECPrivateKey) other).getS());
      default -> throw new AssertionError(one.getAlgorithm());
    }
  }

  @Test
  void aKeyAmongOtherBlocksAndCommentsIsFound() throws IOException {
    TestCertificate issued = issued(TestAuthority.ecKeys());
    Path file =
        Files.writeString(
            directory.resolve("both.pem"),
            "Bag Attributes: none\n"
                + "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n"
                + Files.readString(issued.certificateIn(directory))
                + Files.readString(issued.traditionalKeyIn(directory)).replace("\n", "\r\n"));

    assertSame(PrivateKeys.read(file), issued.keys().getPrivate());
  }

  @Test
  void encryptedKeysAreRefusedWithTheCommandThatDecryptsThem() throws Exception {
    var key = TestAuthority.ecKeys().getPrivate();
    var pkcs8 =
        new JcaPKCS8Generator(
            key,
            new JceOpenSSLPKCS8EncryptorBuilder(JcaPKCS8Generator.AES_256_CBC)
                .setProvider(new BouncyCastleProvider())
                .setPassword("x".toCharArray())
                .build());
    var traditional =
        new JcaMiscPEMGenerator(
            key,
            new JcePEMEncryptorBuilder("AES-128-CBC")
                .setProvider(new BouncyCastleProvider())
                .build("x".toCharArray()));

    for (Object encrypted : new Object[] {pkcs8, traditional}) {
      Path file = TestCertificate.write(directory, "key", encrypted);
      assertThatThrownBy(() -> PrivateKeys.read(file))
          .isInstanceOf(TlsException.class)
          .hasMessageStartingWith("the private key %s is encrypted (".formatted(file))
          .hasMessageContaining("openssl pkey -in %s".formatted(file));
    }
  }

  @Test
  void filesWithoutAUsableKeyAreReported() throws IOException {
    Path missing = directory.resolve("missing");
    Path certificate = issued(TestAuthority.ecKeys()).certificateIn(directory);
    Path cut = Files.writeString(directory.resolve("cut"), "-----BEGIN PRIVATE KEY-----\nMIG\n");
    Path garbage =
        Files.writeString(
            directory.resolve("garbage"),
            "-----BEGIN EC PRIVATE KEY-----\nMIGHAgEA\n-----END EC PRIVATE KEY-----\n");
    Path unknown =
        Files.writeString(
            directory.resolve("unknown"),
            "-----BEGIN PRIVATE KEY-----\nMIGHAgEA\n-----END PRIVATE KEY-----\n");
    Path dsa =
        Files.writeString(
            directory.resolve("dsa"),
            "-----BEGIN DSA PRIVATE KEY-----\nMIGHAgEA\n-----END DSA PRIVATE KEY-----\n");
    Path large = Files.write(directory.resolve("large"), new byte[(1 << 20) + 1]);

    assertRefusal(missing, "cannot read the private key %s: no such file (is the path right");
    assertRefusal(directory, "cannot read the private key %s: it is a directory");
    assertRefusal(certificate, "%s contains no private key (expected a block 'BEGIN PRIVATE KEY'");
    assertRefusal(cut, "the private key %s is not valid PEM: 'PRIVATE KEY' has no END line");
    assertRefusal(garbage, "the private key %s does not name its curve");
    assertRefusal(unknown, "the private key %s cannot be read");
    assertRefusal(dsa, "the private key %s is a 'DSA PRIVATE KEY', which is not supported");
    assertRefusal(large, "the private key %s is larger than 1 MiB");
  }

  private static void assertRefusal(Path file, String message) {
    assertThatThrownBy(() -> PrivateKeys.read(file))
        .isInstanceOf(TlsException.class)
        .hasMessageStartingWith(message.formatted(file))
        .hasMessageNotContaining("\n");
  }

  private static TestCertificate issued(KeyPair keys) {
    return new TestAuthority("test").issue(keys, "agent.test");
  }
}
