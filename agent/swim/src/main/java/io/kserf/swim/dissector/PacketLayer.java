package io.kserf.swim.dissector;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Compression.DecompressedMessage;
import io.kserf.swim.wire.Crc;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageType;
import io.kserf.swim.wire.PacketCodec;
import java.util.Arrays;
import java.util.List;

/** A layer of a datagram, inside of label and encryption. */
public sealed interface PacketLayer {
  /** The first byte. */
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

  /** LZW around another layer. */
  record Compressed(DecompressedMessage decompressed, PacketLayer inner) implements PacketLayer {}

  /**
   * A compound.
   *
   * @param lengths of the parts, in bytes
   */
  record Parts(List<Integer> lengths, List<PacketLayer> parts) implements PacketLayer {}

  /**
   * A message, and how many bytes after it are not part of it: 0, unless the sender has a defect or
   * the bytes are not a message at all.
   */
  record Single(int type, Message message, int trailingBytes) implements PacketLayer {}

  /**
   * Decodes the layers inside of label and encryption, within the limits of {@link PacketCodec}.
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
