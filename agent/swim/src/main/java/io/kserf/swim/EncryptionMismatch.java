package io.kserf.swim;

import java.util.Locale;

/**
 * The reason why a member could not read a peer's stream. Memberlist and Serf's RPC report this
 * only as text, and no other class parses that text.
 */
public enum EncryptionMismatch {
  /** Both sides encrypt, but the receiver does not have the sender's key. */
  UNKNOWN_KEY,
  RECEIVER_HAS_NO_KEY,
  SENDER_HAS_NO_KEY,
  /** The error has another cause. */
  NONE;

  /** Classifies an error text, whose capitalisation depends on the peer's memberlist version. */
  public static EncryptionMismatch of(String error) {
    return switch (error.toLowerCase(Locale.ROOT)) {
      case String text when text.contains("no installed keys could decrypt") -> UNKNOWN_KEY;
      case String text when text.contains("encryption is not configured") -> RECEIVER_HAS_NO_KEY;
      case String text when text.contains("encryption is configured") -> SENDER_HAS_NO_KEY;
      default -> NONE;
    };
  }
}
