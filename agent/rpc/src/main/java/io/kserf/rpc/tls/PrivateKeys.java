package io.kserf.rpc.tls;

import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;

/**
 * Reads private keys in PKCS#8 ({@code PRIVATE KEY}), and in the formats that cert-manager and
 * OpenSSL write by default: PKCS#1 ({@code RSA PRIVATE KEY}, RFC 8017) and SEC1 ({@code EC PRIVATE
 * KEY}, RFC 5915).
 */
final class PrivateKeys {
  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");

  private static final byte[] VERSION_0 = {Der.INTEGER, 1, 0};

  /** OID 1.2.840.113549.1.1.1 and NULL. */
  private static final byte[] RSA = {
    0x06, 9, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 1, 1, 1, 0x05, 0
  };

  /** OID 1.2.840.10045.2.1; the curve follows it. */
  private static final byte[] EC = {0x06, 7, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 2, 1};

  /** The tag of the curve in an EC key. */
  private static final int CURVE = 0xa0;

  private PrivateKeys() {}

  /** Returns the first key in a file. */
  static PrivateKey read(Path file) {
    for (Pem block : Pem.read("the private key", file)) {
      if (!block.label().endsWith("PRIVATE KEY")) {
        continue;
      }
      if (block.label().startsWith("ENCRYPTED")) {
        throw new TlsException(
            "the private key %s is encrypted".formatted(file),
            "passwords are not supported: decrypt the key with openssl pkey -in %s -out FILE"
                    .formatted(file)
                + ", and restrict that file's permissions",
            null);
      }
      return key(pkcs8(block, file), file);
    }
    throw new TlsException(
        "%s contains no private key".formatted(file),
        "expected a block 'BEGIN PRIVATE KEY', 'BEGIN RSA PRIVATE KEY' or 'BEGIN EC PRIVATE KEY'",
        null);
  }

  private static byte[] pkcs8(Pem block, Path file) {
    return switch (block.label()) {
      case "PRIVATE KEY" -> block.der();
      case "RSA PRIVATE KEY" -> toPkcs8(Der.element(Der.SEQUENCE, RSA), block.der());
      case "EC PRIVATE KEY" -> {
        byte[] curve =
            Der.child(block.der(), CURVE)
                .orElseThrow(
                    () ->
                        new TlsException(
                            "the private key %s does not name its curve".formatted(file),
                            "convert it: openssl pkcs8 -topk8 -nodes -in %s -out FILE"
                                .formatted(file),
                            null));
        yield toPkcs8(Der.element(Der.SEQUENCE, EC, curve), block.der());
      }
      default ->
          throw new TlsException(
              "the private key %s is a '%s', which is not supported".formatted(file, block.label()),
              "use an RSA, EC or Ed25519 key",
              null);
    };
  }

  private static byte[] toPkcs8(byte[] algorithm, byte[] key) {
    return Der.element(Der.SEQUENCE, VERSION_0, algorithm, Der.element(Der.OCTET_STRING, key));
  }

  private static PrivateKey key(byte[] pkcs8, Path file) {
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (InvalidKeySpecException | NoSuchAlgorithmException e) {
        // Try the next algorithm.
      }
    }
    throw new TlsException(
        "the private key %s cannot be read".formatted(file),
        "use an RSA, EC or Ed25519 key; was the file truncated or edited?",
        null);
  }
}
