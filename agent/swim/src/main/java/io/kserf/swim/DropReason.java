package io.kserf.swim;

/** Why a packet, stream or message was dropped, as counted in metrics. */
public enum DropReason {
  /** The format is invalid. */
  MALFORMED("malformed"),
  /** The label is missing, or is not this cluster's. */
  LABEL("label"),
  /** No key fits, or only one side uses encryption. */
  UNDECRYPTABLE("undecryptable"),
  /** The checksum does not match. */
  CHECKSUM("checksum"),
  /** The input is larger than allowed, or has too many parts. */
  TOO_LARGE("too_large"),
  /** The source is in no allowed network, or is not credible. */
  SOURCE_REJECTED("source_rejected"),
  /** There are too many requests, or too many bytes for an address that is no member's. */
  RATE_LIMITED("rate_limited"),
  /** A ping was meant for another member. */
  MISDIRECTED("misdirected");

  private final String text;

  DropReason(String text) {
    this.text = text;
  }

  /** Its name in metrics. */
  public String text() {
    return text;
  }
}
