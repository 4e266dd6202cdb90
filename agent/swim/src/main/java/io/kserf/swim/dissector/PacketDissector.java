package io.kserf.swim.dissector;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.wire.Compound;
import io.kserf.swim.wire.Compression;
import io.kserf.swim.wire.Compression.DecompressedMessage;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;
import io.kserf.swim.wire.MessageType;
import io.kserf.swim.wire.PacketCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Optional;

/** Decodes the inner layers of one datagram, within the limits of {@link PacketCodec}. */
final class PacketDissector {
  private int inflatedBytesLeft = PacketCodec.MAX_INFLATED_BYTES;

  PacketLayer open(byte[] bytes, int depth) {
    return switch (PacketCodec.typeAt(bytes, 0, bytes.length, depth)) {
      case MessageType.COMPRESS -> openCompressed(bytes, depth);
      case MessageType.COMPOUND -> openParts(bytes, depth);
      default -> openSingle(bytes);
    };
  }

  private PacketLayer openCompressed(byte[] bytes, int depth) {
    DecompressedMessage decompressed =
        Compression.unwrap(bytes, 0, bytes.length, inflatedBytesLeft);
    inflatedBytesLeft -= decompressed.plain().length;
    return new PacketLayer.Compressed(decompressed, open(decompressed.plain(), depth + 1));
  }

  private PacketLayer openParts(byte[] bytes, int depth) {

    var lengths = new ArrayList<Integer>();
    var parts = new ArrayList<PacketLayer>();

    Compound.Parts collect =
        (from, length) -> {
          lengths.add(length);
          parts.add(open(Arrays.copyOfRange(bytes, from, from + length), depth + 1));
        };
    Optional<MalformedMessageException> error = Compound.split(bytes, 0, bytes.length, collect);
    if (error.isPresent()) {
      throw error.get();
    }
    return new PacketLayer.Parts(lengths, parts);
  }

  private static PacketLayer openSingle(byte[] bytes) {
    Message message = MessageCodec.decode(bytes);
    int trailing = 0;
    if (!(message instanceof Message.User)) {
      var in = new MsgpackReader(bytes, 1, bytes.length - 1);
      in.skip();
      trailing = in.remaining();
    }
    return new PacketLayer.Single(bytes[0], message, trailing);
  }
}
