package io.kserf.swim;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * The ordered encryption keys of a cluster. The first key is the primary key, which encrypts
 * outgoing messages. Any key can decrypt incoming messages, so keys can be rotated while the
 * cluster runs. An empty keyring disables encryption.
 *
 * <p>Encryption can be enabled in a running cluster in four steps, and disabled in the reverse
 * order: (1) no keys; (2) keys are installed, but cleartext is still sent and accepted; (3)
 * messages are sent encrypted, but cleartext is still accepted; (4) only encrypted messages are
 * accepted. Members can communicate if they are at most one step apart. The settings correspond to
 * memberlist's {@code GossipVerifyIncoming} and {@code GossipVerifyOutgoing}.
 *
 * <p>Keys are copied when they are passed in or returned. The error messages match Serf's, because
 * key operations return them to clients. Use a keyring only on the instance's thread.
 */
public final class Keyring {
  private final List<SecretKey> keys = new ArrayList<>();
  private final List<SecretKey> view = Collections.unmodifiableList(keys);
  private boolean acceptsClear;
  private boolean sendsClear;

  /**
   * @param keys keys of 16, 24 or 32 bytes (AES-128, AES-192, AES-256), starting with the primary
   *     key. An empty list disables encryption
   * @throws SwimException if a key has any other size
   */
  public Keyring(List<byte[]> keys) {
    keys.forEach(this::add);
  }

  /** Returns an empty keyring, which disables encryption. */
  public static Keyring disabled() {
    return new Keyring(List.of());
  }

  public boolean isEnabled() {
    return !keys.isEmpty();
  }

  /** Returns whether outgoing messages are encrypted. */
  public boolean encrypts() {
    return isEnabled() && !sendsClear;
  }

  /** Returns whether cleartext messages are accepted. */
  public boolean acceptsClear() {
    return !isEnabled() || acceptsClear;
  }

  /**
   * Sets whether a member that has keys still accepts and sends cleartext. By default, it does
   * neither.
   *
   * @throws SwimException if cleartext would be sent but not accepted, because two members with
   *     these settings could not communicate
   */
  public void allowCleartext(boolean acceptClear, boolean sendClear) {
    if (sendClear && !acceptClear) {
      throw new SwimException("a member that sends cleartext must also accept cleartext");
    }
    acceptsClear = acceptClear;
    sendsClear = sendClear;
  }

  /**
   * Replaces the keys and the cleartext settings. If the call fails, nothing changes.
   *
   * @throws SwimException if a key has an invalid size, or if {@link #allowCleartext} rejects the
   *     settings
   */
  public void replaceWith(List<byte[]> others, boolean acceptClear, boolean sendClear) {
    var replacement = new Keyring(others);
    replacement.allowCleartext(acceptClear, sendClear);
    replaceWith(replacement);
  }

  /** Copies the keys and cleartext settings of {@code other}. */
  public void replaceWith(Keyring other) {
    var others = List.copyOf(other.keys);
    keys.clear();
    keys.addAll(others);
    acceptsClear = other.acceptsClear;
    sendsClear = other.sendsClear;
  }

  /** Returns an independent copy with the same keys and cleartext settings. */
  public Keyring copy() {
    Keyring copy = disabled();
    copy.replaceWith(this);
    return copy;
  }

  /** Returns copies of all keys, starting with the primary key. */
  public List<byte[]> keys() {
    return keys.stream().map(SecretKey::getEncoded).toList();
  }

  /**
   * Returns a copy of the primary key.
   *
   * @throws IllegalStateException if encryption is disabled
   */
  public byte[] primary() {
    if (keys.isEmpty()) {
      throw new IllegalStateException("a keyring without keys has no primary key");
    }
    return keys.getFirst().getEncoded();
  }

  /** Returns a read-only view of all keys for use by a cipher, starting with the primary key. */
  public List<SecretKey> secrets() {
    return view;
  }

  /**
   * Appends a key unless it is already installed. The first key that is added becomes the primary
   * key.
   *
   * @throws SwimException if the key has an invalid size
   */
  public void add(byte[] key) {
    if (key.length != 16 && key.length != 24 && key.length != 32) {
      throw new SwimException("key size must be 16, 24 or 32 bytes");
    }
    if (indexOf(key) < 0) {
      keys.add(new SecretKeySpec(key, "AES"));
    }
  }

  /**
   * Makes an installed key the primary key. The other keys keep their order.
   *
   * @throws SwimException if the key is not installed
   */
  public void use(byte[] key) {
    int index = indexOf(key);
    if (index < 0) {
      throw new SwimException("requested key is not in the keyring");
    }
    keys.addFirst(keys.remove(index));
  }

  /**
   * Removes a key if it is installed.
   *
   * @throws SwimException if the key is the primary key
   */
  public void remove(byte[] key) {
    int index = indexOf(key);
    if (index == 0) {
      throw new SwimException("removing the primary key is not allowed");
    }
    if (index > 0) {
      keys.remove(index);
    }
  }

  private int indexOf(byte[] key) {
    for (int i = 0; i < keys.size(); i++) {
      if (MessageDigest.isEqual(keys.get(i).getEncoded(), key)) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Returns a fingerprint such as {@code sha256:ab12cd34…}, which identifies a key in logs and
   * output without revealing it.
   */
  public static String fingerprint(byte[] key) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(key);
      return "sha256:" + HexFormat.of().formatHex(digest, 0, 4) + "…";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** Returns the fingerprints of the keys, starting with the primary key. */
  @Override
  public String toString() {
    return keys.stream().map(SecretKey::getEncoded).map(Keyring::fingerprint).toList().toString();
  }
}
