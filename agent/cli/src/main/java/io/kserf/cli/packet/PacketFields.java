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
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Packets and streams, layer by layer. Keys are included, because the user has supplied them. */
public final class PacketFields {
  private static final String TYPE = "type";
  private static final String TYPE_NAME = "type_name";

  private PacketFields() {}

  /**
   * The layers of a packet: {@code label} and {@code encryption} if present, and {@code message}.
   *
   * @throws io.kserf.swim.MalformedMessageException if it contains a malformed message of Serf
   */
  public static Map<String, @Nullable Object> describe(DissectedPacket packet) {
    var described = FieldMap.of();
    if (!packet.label().isEmpty()) {
      described.put("label", packet.label());
    }
    packet
        .encryption()
        .ifPresent(
            encryption -> {
              var fields = FieldMap.of("version", encryption.version());
              putEncryption(fields, encryption);
              described.put("encryption", fields);
            });
    described.put("message", describe(packet.content()));
    return described;
  }

  private static Map<String, @Nullable Object> describe(PacketLayer layer) {
    return switch (layer) {
      case PacketLayer.Checksum(int sum, PacketLayer inner) ->
          FieldMap.of(
              TYPE,
              layer.type(),
              TYPE_NAME,
              "hasCrc",
              "crc32",
              "%08x".formatted(sum),
              "crc_ok",
              true,
              "inner",
              describe(inner));
      case PacketLayer.Compressed(DecompressedMessage decompressed, PacketLayer inner) -> {
        var described = FieldMap.of(TYPE, layer.type(), TYPE_NAME, "compress");
        putCompression(described, decompressed);
        described.put("inner", describe(inner));
        yield described;
      }
      case PacketLayer.Parts(List<Integer> lengths, List<PacketLayer> parts) ->
          FieldMap.of(
              TYPE,
              layer.type(),
              TYPE_NAME,
              "compound",
              "count",
              parts.size(),
              "lengths",
              lengths,
              "parts",
              parts.stream().map(PacketFields::describe).toList());
      case PacketLayer.Single(int type, Message message, int trailing) ->
          single(type, message, trailing);
    };
  }

  /**
   * The layers of a stream: {@code label}, {@code encryption} and {@code compression} if present,
   * and the fields of the message. Of recent events only the slots in use are listed.
   *
   * @throws io.kserf.swim.MalformedMessageException if it contains a malformed message of Serf
   */
  public static Map<String, @Nullable Object> describe(DissectedStream stream) {
    var described = FieldMap.of();
    if (stream.writer() == StreamRole.CLIENT) {
      described.put("label", stream.label());
    }
    stream
        .encryption()
        .ifPresent(
            encryption -> {
              var fields =
                  FieldMap.of(
                      "version", encryption.version(),
                      "length", encryption.length(),
                      "aad_hex", hexText(encryption.associatedData()));
              putEncryption(fields, encryption);
              described.put("encryption", fields);
            });
    stream
        .decompressed()
        .ifPresent(
            decompressed -> {
              var fields = FieldMap.of();
              putCompression(fields, decompressed);
              described.put("compression", fields);
            });
    described.putAll(single(stream.type(), stream.message(), stream.trailingBytes()));
    if (stream.message() instanceof Message.User user) {
      described.remove("user");
      described.put("header", FieldMap.of("UserMsgLen", user.payload().length));
      described.put("user", SerfFields.describe(user.payload()));
    }
    return described;
  }

  private static void putEncryption(
      Map<String, @Nullable Object> fields, EncryptionDetails encryption) {
    fields.put("key_b64", Base64.getEncoder().encodeToString(encryption.key()));
    fields.put("nonce_hex", hexText(encryption.nonce()));
    fields.put("plaintext_hex", hexText(encryption.plaintext()));
  }

  private static void putCompression(
      Map<String, @Nullable Object> fields, DecompressedMessage decompressed) {
    fields.put("algo", 0);
    fields.put("buf_len", decompressed.dataLength());
    fields.put("plain_hex", hexText(decompressed.plain()));
  }

  private static Map<String, @Nullable Object> single(int type, Message message, int trailing) {
    var described = FieldMap.of(TYPE, type, TYPE_NAME, name(message));
    described.putAll(MembershipFields.describe(message));
    if (trailing > 0) {
      described.put("trailing_bytes", trailing);
    }
    return described;
  }

  /** The type's name in memberlist. */
  private static String name(Message message) {
    return switch (message) {
      case Message.Ping m -> "ping";
      case Message.IndirectPing m -> "indirectPing";
      case Message.Ack m -> "ackResp";
      case Message.Nack m -> "nackResp";
      case Message.Suspect m -> "suspect";
      case Message.Alive m -> "alive";
      case Message.Dead m -> "dead";
      case Message.PushPull m -> "pushPull";
      case Message.User m -> "user";
      case Message.ErrorResponse m -> "err";
    };
  }
}
