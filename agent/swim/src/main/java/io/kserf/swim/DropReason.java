package io.kserf.swim;

import java.util.Locale;

/** Why a packet, stream or message was dropped, as counted in metrics. */
public enum DropReason {
  /** The format is invalid. */
  MALFORMED,
  /** The label is missing, or is not this cluster's. */
  LABEL,
  /** No key fits, or only one side uses encryption. */
  UNDECRYPTABLE,
  /** The checksum does not match. */
  CHECKSUM,
  /** The input is larger than allowed, or has too many parts. */
  TOO_LARGE,
  /** The source is in no allowed network, or is not credible. */
  SOURCE_REJECTED,
  /** There are too many requests, or too many bytes for an address that is no member's. */
  RATE_LIMITED,
  /** A ping was meant for another member. */
  MISDIRECTED;

  /** Its name in metrics. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
