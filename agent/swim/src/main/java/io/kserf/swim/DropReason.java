package io.kserf.swim;

import java.util.Locale;

/** The reason why a packet, stream or message was dropped, as reported in metrics. */
public enum DropReason {
  /** The format is invalid. */
  MALFORMED,
  /** The label is missing or belongs to another cluster. */
  LABEL,
  /** No key decrypts the input, or only one side uses encryption. */
  UNDECRYPTABLE,
  /** The checksum does not match. */
  CHECKSUM,
  /** The input is larger than allowed, or has too many parts. */
  TOO_LARGE,
  /** The source address is not in an allowed network, or fails the strict source check. */
  SOURCE_REJECTED,
  /** There are too many requests, or too many bytes would be sent to a non-member. */
  RATE_LIMITED,
  /** A ping was meant for another member. */
  MISDIRECTED;

  /** Returns the name that metrics use for this reason. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
