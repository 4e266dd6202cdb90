package io.kserf.swim.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackFormat;
import io.kserf.swim.msgpack.MsgpackReader;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Collects the bytes of a stream until they are one complete message. Most messages have no length
 * prefix, so the end is found by scanning the message itself. Each byte is scanned once, in
 * whatever pieces the bytes arrive. Memory is allocated for bytes that have arrived, never for
 * claimed lengths. Claims beyond the limits are rejected as soon as they are read.
 *
 * <p>One decoder is for one message of one side. Not thread-safe.
 */
public final class StreamFrameDecoder {
  /** The longest message in clear and the header of a label. An encrypted one has half of that. */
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
  // Where the current stage begins or, while values are scanned, the next value; in the stage BODY
  // the end of the message. May lie beyond what has arrived.
  private int position;
  // How many values are still to be scanned, and how many bytes follow them.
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
   * @return whether the message is complete; bytes after it are dropped
   * @throws MalformedMessageException if no message of a valid size can begin like this; the
   *     decoder cannot be used any more then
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

  /** Serf's log text if the stream ends here, or continues with invalid bytes. */
  public String failure() {
    // While a label is incomplete, its first byte is the type of what is being read.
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

  /** The number of bytes that have arrived. */
  public int size() {
    return size;
  }

  /**
   * The complete message, from the start of the stream, for {@link StreamCodec#decode}.
   *
   * @throws IllegalStateException if it is not complete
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

  /** Passes as many stages as the bytes allow. */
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

  /** Skips values until none is pending, or bytes are missing. */
  private boolean scan() {
    while (pending > 0) {
      if (size <= position) {
        return false;
      }
      int type = buffer[position] & 0xff;
      if (type == MsgpackFormat.UNUSED) {
        throw new MalformedMessageException("byte " + position + " of a stream begins no value");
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
