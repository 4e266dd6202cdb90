package io.kserf.swim.dissector;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Compression.DecompressedMessage;
import io.kserf.swim.wire.Crc;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageType;
import io.kserf.swim.wire.PacketCodec;
import java.util.Arrays;
import java.util.List;

/** One layer of a datagram, inside its label and encryption. */
public sealed interface PacketLayer {
  /** Returns the type byte that starts this layer. */
  default int type() {
    return switch (this) {
      case Checksum _ -> MessageType.HAS_CRC;
      case Compressed _ -> MessageType.COMPRESS;
      case Parts _ -> MessageType.COMPOUND;
      case Single single -> single.type();
    };
  }

  /**
   * @param sum CRC-32 of the inner layer
   */
  record Checksum(int sum, PacketLayer inner) implements PacketLayer {}

  /** An LZW-compressed layer. */
  record Compressed(DecompressedMessage decompressed, PacketLayer inner) implements PacketLayer {}

  /**
   * A compound message.
   *
   * @param lengths the length of each part in bytes
   */
  record Parts(List<Integer> lengths, List<PacketLayer> parts) implements PacketLayer {}

  /**
   * A single message. {@code trailingBytes} counts the bytes after its end, and is 0 unless the
   * sender is faulty or the bytes are not really a message.
   */
  record Single(int type, Message message, int trailingBytes) implements PacketLayer {}

  /**
   * Decodes the layers inside the label and encryption, within the limits of {@link PacketCodec}.
   *
   * @throws MalformedMessageException if any part is malformed
   */
  static PacketLayer open(byte[] bytes) {
    if (!Crc.isPresent(bytes, 0, bytes.length)) {
      return new PacketDissector().open(bytes, 0);
    }
    Crc.verify(bytes, 0, bytes.length);
    byte[] inner = Arrays.copyOfRange(bytes, Crc.HEADER_BYTES, bytes.length);
    return new Checksum(Crc.claimed(bytes, 0), new PacketDissector().open(inner, 0));
  }
}
