package io.kserf.swim.wire;

import io.kserf.swim.DropReason;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * The encryption layer: a version byte, a 12-byte nonce, and the AES-GCM ciphertext with its
 * 16-byte tag. Version 0 pads the plaintext to 16-byte blocks (PKCS#7), and version 1 does not.
 * This class is not thread-safe.
 */
public final class PacketEncryption {
  /** The version that Serf has sent since protocol 2. */
  static final int VERSION = 1;

  private static final int BLOCK_BYTES = 16;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final int OVERHEAD_BYTES = 1 + NONCE_BYTES + TAG_BYTES;

  private final Keyring keyring;
  private final RandomGenerator nonces;
  private final Cipher cipher;

  public PacketEncryption(Keyring keyring, RandomGenerator nonces) {
    this.keyring = keyring;
    this.nonces = nonces;
    try {
      this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not provide AES/GCM", e);
    }
  }

  /** Returns the maximum number of bytes that encryption adds. */
  static int overhead(int version) {
    return version == 0 ? OVERHEAD_BYTES + BLOCK_BYTES : OVERHEAD_BYTES;
  }

  /** Returns the encrypted length of a plaintext of {@code length} bytes. */
  static int sealedLength(int version, int length) {
    int padding = version == 0 ? BLOCK_BYTES - length % BLOCK_BYTES : 0;
    return OVERHEAD_BYTES + length + padding;
  }

  /**
   * Encrypts with the primary key and a fresh nonce.
   *
   * @param prefix bytes that precede the result in cleartext
   */
  byte[] seal(int version, byte[] prefix, byte[] plaintext, byte[] associatedData) {
    byte[] nonce = new byte[NONCE_BYTES];
    nonces.nextBytes(nonce);
    byte[] padded = version == 0 ? pad(plaintext) : plaintext;
    var out = ByteBuffer.allocate(prefix.length + OVERHEAD_BYTES + padded.length);
    out.put(prefix).put((byte) version).put(nonce);
    try {
      init(Cipher.ENCRYPT_MODE, keyring.secrets().getFirst(), nonce, associatedData);
      cipher.doFinal(padded, 0, padded.length, out.array(), out.position());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM rejected the primary key", e);
    }
    return out.array();
  }

  private void init(int mode, SecretKey key, byte[] nonce, byte[] associatedData)
      throws GeneralSecurityException {
    cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, nonce));
    cipher.updateAAD(associatedData);
  }

  private static byte[] pad(byte[] plaintext) {
    int padding = BLOCK_BYTES - plaintext.length % BLOCK_BYTES;
    byte[] padded = Arrays.copyOf(plaintext, plaintext.length + padding);
    Arrays.fill(padded, plaintext.length, padded.length, (byte) padding);
    return padded;
  }

  /**
   * Tries each key, starting with the primary key, until one decrypts the message.
   *
   * @throws MalformedMessageException with Serf's error text if decryption fails
   */
  public byte[] open(byte[] bytes, int from, int length, byte[] associatedData) {
    int version = length == 0 ? -1 : bytes[from] & 0xff;
    if (version != 0 && version != 1) {
      throw MalformedMessageException.reportedToPeer(
          DropReason.UNDECRYPTABLE,
          version < 0
              ? "cannot decrypt empty payload"
              : "unsupported encryption version " + version);
    }
    if (length < overhead(version)) {
      throw MalformedMessageException.reportedToPeer(
          DropReason.UNDECRYPTABLE, "payload is too small to decrypt: " + length);
    }
    int body = from + 1 + NONCE_BYTES;
    byte[] nonce = Arrays.copyOfRange(bytes, from + 1, body);
    for (SecretKey key : keyring.secrets()) {
      try {
        init(Cipher.DECRYPT_MODE, key, nonce, associatedData);
        byte[] padded = cipher.doFinal(bytes, body, from + length - body);
        return version == 0 ? unpad(padded) : padded;
      } catch (GeneralSecurityException e) {
        // Try the next key.
      }
    }
    throw MalformedMessageException.reportedToPeer(
        DropReason.UNDECRYPTABLE, "no installed keys could decrypt the message");
  }

  private static byte[] unpad(byte[] padded) {
    int padding = padded[padded.length - 1] & 0xff;
    if (padding < 1 || padding > BLOCK_BYTES) {
      throw MalformedMessageException.reportedToPeer(
          DropReason.UNDECRYPTABLE, "payload ends in a padding of " + padding + " bytes");
    }
    return Arrays.copyOf(padded, padded.length - padding);
  }
}
