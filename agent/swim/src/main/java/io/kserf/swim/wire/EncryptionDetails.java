package io.kserf.swim.wire;

import io.kserf.swim.Keyring;
import javax.crypto.SecretKey;

/**
 * How a message was encrypted.
 *
 * @param version 0 or 1
 * @param secret the key that decrypted it
 * @param nonce 12 bytes
 * @param associatedData the associated data, which is authenticated but not encrypted
 * @param plaintext without padding
 */
public record EncryptionDetails(
    int version, SecretKey secret, byte[] nonce, byte[] associatedData, byte[] plaintext) {

  /** How many bytes the encrypted message has, with nonce, tag and padding. */
  public int length() {
    return PacketEncryption.sealedLength(version, plaintext.length);
  }

  /** A copy of the key. */
  public byte[] key() {
    return secret.getEncoded();
  }

  /** Contains the key's fingerprint, never the key itself. */
  @Override
  public String toString() {
    return "EncryptionDetails[version=%d, key=%s, %d bytes]"
        .formatted(version, Keyring.fingerprint(key()), plaintext.length);
  }
}
