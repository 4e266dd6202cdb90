package io.kserf.swim.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackFormat;
import io.kserf.swim.msgpack.MsgpackReader;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Collects the bytes of a stream until they form one complete message. Most messages have no length
 * prefix, so the decoder finds the end by scanning the message. Each byte is scanned once,
 * regardless of how the input is split. Memory is allocated only for bytes that have arrived, never
 * for claimed lengths, and lengths beyond the limits are rejected as soon as they are read.
 *
 * <p>A decoder handles one message in one direction. This class is not thread-safe.
 */
public final class StreamFrameDecoder {
  /**
   * The longest cleartext message plus a label header. Encrypted messages are limited to half of
   * this.
   */
  private static final int MAX_BYTES = StreamCodec.MAX_INFLATED_BYTES + 257;

  private enum Stage {
    LABEL,
    TYPE,
    ENCRYPTED_LENGTH,
    HEADER,
    VALUES,
    BODY
  }

  private byte[] buffer = new byte[256];
  private int size;
  private Stage stage;
  // The start of the current stage, or of the next value during a scan. In stage BODY, this is the
  // end of the message. It can point beyond the bytes that have arrived.
  private int position;
  // The number of values that remain to be scanned, and the number of bytes that follow them.
  private long pending;
  private int tailLength;
  private int headerFrom;

  /**
   * @param writer the side that writes the stream
   */
  public StreamFrameDecoder(StreamRole writer) {
    this.stage = writer == StreamRole.CLIENT ? Stage.LABEL : Stage.TYPE;
  }

  /**
   * Adds all remaining bytes of {@code chunk}.
   *
   * @return whether the message is complete. Bytes after its end are dropped
   * @throws MalformedMessageException if the bytes cannot be the start of a valid message. The
   *     decoder is unusable afterwards
   */
  public boolean offer(ByteBuffer chunk) {
    if (isComplete()) {
      return true;
    }
    int length = chunk.remaining();
    reserve(length);
    chunk.get(buffer, size, length);
    size += length;
    try {
      return advance();
    } catch (MalformedMessageException e) {
      throw e.causing(failure());
    }
  }

  /** Returns Serf's log text for a stream that ends here or continues with invalid bytes. */
  public String failure() {
    // While the label is incomplete, its first byte is the type of the data being read.
    int from = headerFrom < size ? headerFrom : 0;
    return size == 0 ? "" : StreamCodec.failureOf(buffer[from] & 0xff);
  }

  /** Adds bytes, as {@link #offer(ByteBuffer)} does. */
  public boolean offer(byte[] chunk) {
    return offer(ByteBuffer.wrap(chunk));
  }

  public boolean isComplete() {
    return stage == Stage.BODY && size >= position;
  }

  /** Returns the number of bytes that have arrived. */
  public int size() {
    return size;
  }

  /**
   * Returns the stream from its start to the end of the message, for {@link StreamCodec#decode}.
   *
   * @throws IllegalStateException if the message is incomplete
   */
  public byte[] bytes() {
    if (!isComplete()) {
      throw new IllegalStateException("only " + size + " bytes of the message are here");
    }
    return Arrays.copyOf(buffer, position);
  }

  private void reserve(int more) {
    long needed = (long) size + more;
    if (needed > buffer.length) {
      buffer = Arrays.copyOf(buffer, Math.toIntExact(Math.max(needed, 2L * buffer.length)));
    }
  }

  /** Advances through as many stages as the available bytes allow. */
  private boolean advance() {
    while (stage != Stage.BODY && passStage()) {
      requireWithinLimit(position);
    }
    requireWithinLimit(stage == Stage.BODY ? position : size);
    return isComplete();
  }

  private boolean passStage() {
    return switch (stage) {
      case LABEL -> passLabel();
      case TYPE -> passType();
      case ENCRYPTED_LENGTH -> passEncryptedLength();
      case HEADER -> passHeader();
      case VALUES -> passValues();
      case BODY -> false;
    };
  }

  private boolean passLabel() {
    if (size == 0) {
      return false;
    }
    if ((buffer[0] & 0xff) == MessageType.HAS_LABEL) {
      if (size < 2) {
        return false;
      }
      if (buffer[1] == 0) {
        throw Label.empty();
      }
      position = 2 + (buffer[1] & 0xff);
      headerFrom = position;
    }
    stage = Stage.TYPE;
    return true;
  }

  private boolean passType() {
    if (size <= position) {
      return false;
    }
    int type = buffer[position] & 0xff;
    switch (type) {
      case MessageType.ENCRYPT -> stage = Stage.ENCRYPTED_LENGTH;
      case MessageType.PUSH_PULL, MessageType.USER -> stage = Stage.HEADER;
      case MessageType.PING, MessageType.ACK, MessageType.ERROR, MessageType.COMPRESS ->
          stage = Stage.VALUES;
      default -> throw StreamCodec.unknownType(type);
    }
    headerFrom = position;
    position++;
    pending = 1;
    return true;
  }

  private boolean passEncryptedLength() {
    if (size < headerFrom + StreamCodec.ENCRYPTED_HEADER_BYTES) {
      return false;
    }
    long claimed = ByteBuffer.wrap(buffer).getInt(position) & 0xffff_ffffL;
    position += 4 + (int) StreamCodec.boundedEncryptedLength(claimed);
    stage = Stage.BODY;
    return true;
  }

  private boolean passHeader() {
    if (!scan()) {
      return false;
    }
    var in = new MsgpackReader(buffer, headerFrom + 1, position - headerFrom - 1);
    if (buffer[headerFrom] == MessageType.PUSH_PULL) {
      var header = PushPullCodec.decodeHeader(in);
      pending = header.nodes();
      tailLength = header.userStateLength();
    } else {
      tailLength = StreamCodec.readUserLength(in);
    }
    stage = Stage.VALUES;
    return true;
  }

  private boolean passValues() {
    if (!scan()) {
      return false;
    }
    position += tailLength;
    stage = Stage.BODY;
    return true;
  }

  /** Skips pending values. Returns false if more bytes are needed. */
  private boolean scan() {
    while (pending > 0) {
      if (size <= position) {
        return false;
      }
      int type = buffer[position] & 0xff;
      if (type == MsgpackFormat.UNUSED) {
        throw new MalformedMessageException(
            "byte " + position + " of a stream does not start a valid value");
      }
      int header = MsgpackFormat.headerLength(type);
      if (size - position < header) {
        return false;
      }
      long payload = MsgpackFormat.payloadLength(buffer, position);
      pending += MsgpackFormat.elementCount(buffer, position) - 1;
      // Each pending value has at least one byte.
      requireWithinLimit(position + header + payload + pending);
      position += header + (int) payload;
    }
    return size >= position;
  }

  private static void requireWithinLimit(long bytes) {
    if (bytes > MAX_BYTES) {
      throw new MalformedMessageException(
          "stream of %d bytes or more is larger than the limit of %d".formatted(bytes, MAX_BYTES));
    }
  }
}
