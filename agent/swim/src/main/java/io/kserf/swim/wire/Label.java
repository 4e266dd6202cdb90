package io.kserf.swim.wire;

import io.kserf.swim.DropReason;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.GoString;
import java.util.Arrays;

/**
 * Memberlist's label separates clusters that share a network. It precedes everything else, in
 * clear, and encryption authenticates it. Serf's own agent uses none.
 */
public final class Label {
  private static final int HEADER_BYTES = 2;
  private static final int MAX_BYTES = 255;

  private final String text;
  private final byte[] bytes;
  private final byte[] header;

  /**
   * @param text at most 255 bytes of UTF-8; empty for none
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

  /** The label as associated data of encryption; empty without a label. Shared. */
  public byte[] bytes() {
    return bytes;
  }

  /**
   * The header of datagrams and of the client's side of a stream; empty without a label. Shared.
   */
  public byte[] header() {
    return header;
  }

  /**
   * The text of the label at the beginning of these bytes; empty if there is none or it is
   * malformed.
   */
  public static String textIn(byte[] data) {
    int length =
        data.length < HEADER_BYTES || (data[0] & 0xff) != MessageType.HAS_LABEL
            ? 0
            : data[1] & 0xff;
    return length > data.length - HEADER_BYTES ? "" : GoString.decode(data, HEADER_BYTES, length);
  }

  /**
   * The index after the header.
   *
   * @throws MalformedMessageException if the label of the bytes is not this one, missing where one
   *     is expected, or present where none is
   */
  public int strip(byte[] data) {
    return strip(data, "packet");
  }

  /** As {@link #strip}, for the client's side of a stream. */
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
