package io.kserf.swim.wire;

import io.kserf.swim.Keyring;
import javax.crypto.SecretKey;

/**
 * A decrypted message and the parameters that were used to encrypt it.
 *
 * @param version the encryption version, 0 or 1
 * @param secret the key that decrypted the message
 * @param nonce the 12-byte nonce
 * @param associatedData the data that is authenticated but not encrypted
 * @param plaintext the message without padding
 */
public record EncryptionDetails(
    int version, SecretKey secret, byte[] nonce, byte[] associatedData, byte[] plaintext) {

  /** Returns the length of the encrypted message, including the nonce, tag and padding. */
  public int length() {
    return PacketEncryption.sealedLength(version, plaintext.length);
  }

  /** Returns a copy of the key. */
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
