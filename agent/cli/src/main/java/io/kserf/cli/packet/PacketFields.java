package io.kserf.cli.packet;

import static io.kserf.cli.packet.FieldMap.hexText;

import io.kserf.swim.dissector.DissectedPacket;
import io.kserf.swim.dissector.DissectedStream;
import io.kserf.swim.dissector.PacketLayer;
import io.kserf.swim.wire.Compression.DecompressedMessage;
import io.kserf.swim.wire.EncryptionDetails;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.StreamRole;
import java.util.Base64;
import java.util.List;

/**
 * Describes packets and streams layer by layer. Keys are included, because the user supplied them.
 */
final class PacketFields {
  private PacketFields() {}

  /** Returns {@code label} and {@code encryption} if the packet has them, and {@code message}. */
  static FieldMap describe(DissectedPacket packet) {
    var described = FieldMap.of().andIf(!packet.label().isEmpty(), "label", packet.label());
    packet.encryption().ifPresent(it -> described.put("encryption", encryption(it, false)));
    return described.and("message", describe(packet.content()));
  }

  private static FieldMap describe(PacketLayer layer) {
    var described = FieldMap.of("type", layer.type());
    return switch (layer) {
      case PacketLayer.Checksum(int sum, PacketLayer inner) ->
          described
              .and("type_name", "hasCrc", "crc32", "%08x".formatted(sum), "crc_ok", true)
              .and("inner", describe(inner));
      case PacketLayer.Compressed(DecompressedMessage plain, PacketLayer inner) ->
          addCompression(described.and("type_name", "compress"), plain)
              .and("inner", describe(inner));
      case PacketLayer.Parts(List<Integer> lengths, List<PacketLayer> parts) ->
          described
              .and("type_name", "compound", "count", parts.size(), "lengths", lengths)
              .and("parts", parts.stream().map(PacketFields::describe).toList());
      case PacketLayer.Single(int type, Message message, int trailing) ->
          single(type, message, trailing);
    };
  }

  /**
   * Returns {@code label}, {@code encryption} and {@code compression} if the stream has them, and
   * the fields of its message. Only the used slots of the recent events are listed.
   */
  static FieldMap describe(DissectedStream stream) {
    var described =
        FieldMap.of().andIf(stream.writer() == StreamRole.CLIENT, "label", stream.label());
    stream.encryption().ifPresent(it -> described.put("encryption", encryption(it, true)));
    stream
        .decompressed()
        .ifPresent(it -> described.put("compression", addCompression(FieldMap.of(), it)));
    described.putAll(single(stream.type(), stream.message(), stream.trailingBytes()));
    if (stream.message() instanceof Message.User user) {
      described.put("header", FieldMap.of("UserMsgLen", user.payload().length));
      described.putLast("user", described.get("user"));
    }
    return described;
  }

  private static FieldMap encryption(EncryptionDetails encryption, boolean ofStream) {
    return FieldMap.of("version", encryption.version())
        .andIf(ofStream, "length", encryption.length())
        .andIf(ofStream, "aad_hex", hexText(encryption.associatedData()))
        .and("key_b64", Base64.getEncoder().encodeToString(encryption.key()))
        .and("nonce_hex", hexText(encryption.nonce()))
        .and("plaintext_hex", hexText(encryption.plaintext()));
  }

  private static FieldMap addCompression(FieldMap to, DecompressedMessage message) {
    return to.and(
        "algo", 0, "buf_len", message.dataLength(), "plain_hex", hexText(message.plain()));
  }

  private static FieldMap single(int type, Message message, int trailing) {
    var described = FieldMap.of("type", type);
    described.putAll(MembershipFields.describe(message));
    return described.andIf(trailing > 0, "trailing_bytes", trailing);
  }
}
