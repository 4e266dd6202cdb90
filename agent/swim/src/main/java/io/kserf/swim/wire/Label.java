package io.kserf.swim.wire;

import io.kserf.swim.DropReason;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.GoString;
import java.util.Arrays;

/**
 * Memberlist's label, which separates clusters that share a network. It is the outermost layer, is
 * sent in cleartext, and is authenticated by encryption. HashiCorp's Serf agent does not use
 * labels.
 */
public final class Label {
  private static final int HEADER_BYTES = 2;
  private static final int MAX_BYTES = 255;

  private final String text;
  private final byte[] bytes;
  private final byte[] header;

  /**
   * @param text at most 255 bytes of UTF-8, or empty for no label
   */
  public Label(String text) {
    this.text = text;
    this.bytes = GoString.encode(text);
    if (bytes.length > MAX_BYTES) {
      throw new IllegalArgumentException(
          "label %s has %d bytes, more than %d".formatted(text, bytes.length, MAX_BYTES));
    }
    byte[] prefix = {(byte) MessageType.HAS_LABEL, (byte) bytes.length};
    this.header = bytes.length == 0 ? bytes : Bytes.concat(prefix, bytes);
  }

  public String text() {
    return text;
  }

  /** Returns the label as associated data for encryption. The array is shared and may be empty. */
  public byte[] bytes() {
    return bytes;
  }

  /**
   * Returns the header for datagrams and for the client's side of a stream. The array is shared,
   * and is empty if there is no label.
   */
  public byte[] header() {
    return header;
  }

  /**
   * Returns the label at the start of the data, or an empty string if it is missing or malformed.
   */
  public static String textIn(byte[] data) {
    int length =
        data.length < HEADER_BYTES || (data[0] & 0xff) != MessageType.HAS_LABEL
            ? 0
            : data[1] & 0xff;
    return length > data.length - HEADER_BYTES ? "" : GoString.decode(data, HEADER_BYTES, length);
  }

  /**
   * Checks the label of a datagram and returns the index after it.
   *
   * @throws MalformedMessageException if the label is different, missing or unexpected
   */
  public int strip(byte[] data) {
    return strip(data, "packet");
  }

  /** Checks the label on the client's side of a stream, as {@link #strip} does for a datagram. */
  int stripStream(byte[] data) {
    try {
      return strip(data, "stream");
    } catch (MalformedMessageException e) {
      throw e.reason() == DropReason.LABEL
          ? e
          : e.causing(StreamCodec.failureOf(MessageType.HAS_LABEL));
    }
  }

  static MalformedMessageException empty() {
    return new MalformedMessageException("label header cannot be empty when present");
  }

  private int strip(byte[] data, String carrier) {
    int after = 0;
    if (data.length > 0 && (data[0] & 0xff) == MessageType.HAS_LABEL) {
      after = HEADER_BYTES + (data.length < HEADER_BYTES ? 0 : data[1] & 0xff);
      if (after > data.length) {
        throw new MalformedMessageException(
            "cannot decode label; %s has been truncated".formatted(carrier));
      }
      if (after == HEADER_BYTES) {
        throw empty();
      }
    }
    if (!Arrays.equals(data, 0, after, header, 0, header.length)) {
      throw new MalformedMessageException(
          DropReason.LABEL,
          "discarding %s with unacceptable label \"%s\": this cluster has \"%s\""
              .formatted(carrier, textIn(data), text));
    }
    return after;
  }
}
