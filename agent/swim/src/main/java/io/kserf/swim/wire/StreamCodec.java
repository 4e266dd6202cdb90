package io.kserf.swim.wire;

import io.kserf.swim.DropReason;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.IntegerEncoding;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import io.kserf.swim.wire.Message.PushPull;
import io.kserf.swim.wire.Message.User;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Encodes and decodes the one message that each side of a stream writes, with its layers: label,
 * encryption, compression. Use it only on the instance's thread.
 */
public final class StreamCodec {
  /** The size limit for an encrypted message, and for each part of a cleartext message. */
  static final int MAX_BYTES = 20 << 20;

  /** The size limit for a decompressed message. */
  static final int MAX_INFLATED_BYTES = 40 << 20;

  static final int ENCRYPTED_HEADER_BYTES = 5;

  private static final String RECEIVE_FAILED = "failed to receive";

  private static final StructSchema USER = StructSchema.of("UserMsgLen");

  private final Label label;
  private final boolean compression;
  private final Keyring keyring;
  private final PacketEncryption encryption;
  private final RandomGenerator nonces;
  private final IntegerEncoding integerEncoding;

  /**
   * @param label the cluster's label, or empty for none
   * @param compression whether to compress all messages, even if they become longer
   * @param keyring read for every message, so that changes take effect immediately
   * @param nonces a source that must be cryptographically strong except in simulations
   */
  public StreamCodec(String label, boolean compression, Keyring keyring, RandomGenerator nonces) {
    this(label, compression, keyring, nonces, IntegerEncoding.UNSIGNED);
  }

  /** Creates a codec that uses the integer encoding of a specific Serf version. */
  public StreamCodec(
      String label,
      boolean compression,
      Keyring keyring,
      RandomGenerator nonces,
      IntegerEncoding integerEncoding) {
    this.label = new Label(label);
    this.compression = compression;
    this.keyring = keyring;
    this.encryption = new PacketEncryption(keyring, nonces);
    this.nonces = nonces;
    this.integerEncoding = integerEncoding;
  }

  /** Encodes a message with all its layers. */
  public byte[] encode(Message message, StreamRole writer) {
    byte[] header = writer == StreamRole.CLIENT ? label.header() : new byte[0];
    byte[] body =
        compression
            ? Compression.wrap(encode(message), new Lzw.Compressor(nonces.nextInt()))
            : encode(message);
    return keyring.encrypts()
        ? encrypt(PacketEncryption.VERSION, header, body)
        : Bytes.concat(header, body);
  }

  byte[] encrypt(int version, byte[] labelHeader, byte[] body) {
    int length = PacketEncryption.sealedLength(version, body.length);
    byte[] encryptionHeader =
        ByteBuffer.allocate(ENCRYPTED_HEADER_BYTES)
            .put((byte) MessageType.ENCRYPT)
            .putInt(length)
            .array();
    byte[] associatedData = Bytes.concat(encryptionHeader, label.bytes());
    return encryption.seal(
        version, Bytes.concat(labelHeader, encryptionHeader), body, associatedData);
  }

  /**
   * Decodes the bytes that {@link StreamFrameDecoder} has collected. Bytes after the end of the
   * message are ignored.
   *
   * @throws MalformedMessageException if the bytes are not a message for this cluster. {@link
   *     MalformedMessageException#isReportedToPeer()} says whether to send an error response
   */
  public Message decode(byte[] stream, StreamRole writer) {
    int from = writer == StreamRole.CLIENT ? label.stripStream(stream) : 0;
    if (from == stream.length) {
      throw new MalformedMessageException("missing message type byte");
    }
    byte[] bytes = stream;
    try {
      if (bytes[from] == MessageType.ENCRYPT) {
        bytes = decrypt(bytes, from);
        from = 0;
      } else if (!keyring.acceptsClear()) {
        throw MalformedMessageException.reportedToPeer(
            DropReason.UNDECRYPTABLE, "encryption is configured but remote state is not encrypted");
      }
      if (from < bytes.length && bytes[from] == MessageType.COMPRESS) {
        bytes = decompress(bytes, from);
        from = 0;
      }
    } catch (MalformedMessageException e) {
      throw e.causing(RECEIVE_FAILED);
    }
    return decode(bytes, from, bytes.length - from);
  }

  private byte[] decrypt(byte[] bytes, int from) {
    if (!keyring.isEnabled()) {
      throw MalformedMessageException.reportedToPeer(
          DropReason.UNDECRYPTABLE, "remote state is encrypted and encryption is not configured");
    }
    var in = new MsgpackReader(bytes, from + 1, bytes.length - from - 1);
    long length = Integer.toUnsignedLong(ByteBuffer.wrap(in.rawBytes(Integer.BYTES)).getInt());
    int body = in.advance((int) boundedEncryptedLength(length));
    byte[] encryptionHeader = Arrays.copyOfRange(bytes, from, body);
    return encryption.open(
        bytes, body, (int) length, Bytes.concat(encryptionHeader, label.bytes()));
  }

  /** Returns the claimed length of an encrypted message if it is within the limit. */
  static long boundedEncryptedLength(long claimed) {
    if (claimed > MAX_BYTES) {
      throw MalformedMessageException.reportedToPeer(
          DropReason.TOO_LARGE, "remote node state is larger than limit (" + claimed + ")");
    }
    return claimed;
  }

  private static byte[] decompress(byte[] bytes, int from) {
    byte[] decompressed;
    try {
      decompressed = Compression.unwrap(bytes, from, bytes.length - from, MAX_INFLATED_BYTES);
    } catch (MalformedMessageException e) {
      throw MalformedMessageException.reportedToPeer(e.reason(), String.valueOf(e.getMessage()));
    }
    if (decompressed.length == 0) {
      throw MalformedMessageException.reportedToPeer(
          DropReason.MALFORMED, "decompressed message is empty");
    }
    return decompressed;
  }

  byte[] encode(Message message) {
    return switch (message) {
      case PushPull m -> PushPullCodec.encode(m, integerEncoding);
      case User m -> encodeUser(m);
      default -> MessageCodec.encode(message);
    };
  }

  private byte[] encodeUser(User m) {
    return new MsgpackWriter(integerEncoding, m.payload().length + 24)
        .rawByte(MessageType.USER)
        .mapHeader(1)
        .field("UserMsgLen")
        .signed(m.payload().length)
        .rawBytes(m.payload())
        .toByteArray();
  }

  private static Message decode(byte[] bytes, int from, int length) {
    var in = new MsgpackReader(bytes, from, length);
    int type = in.rawByte();
    try {
      return switch (type) {
        case MessageType.PUSH_PULL -> PushPullCodec.decode(in);
        case MessageType.USER -> new User(in.rawBytes(readUserLength(in)));
        case MessageType.PING, MessageType.ACK, MessageType.ERROR ->
            MessageCodec.decode(bytes, from, length);
        default -> throw unknownType(type);
      };
    } catch (MalformedMessageException e) {
      throw e.causing(failureOf(type));
    }
  }

  static MalformedMessageException unknownType(int type) {
    return new MalformedMessageException("Received invalid msgType (" + type + ")");
  }

  /** Returns Serf's log text for a message of this type that cannot be decoded. */
  static String failureOf(int type) {
    return switch (type) {
      case MessageType.PUSH_PULL -> "Failed to read remote state";
      case MessageType.USER -> "Failed to receive user message";
      case MessageType.PING -> "Failed to decode ping";
      case MessageType.ENCRYPT, MessageType.COMPRESS -> RECEIVE_FAILED;
      case MessageType.HAS_LABEL -> "failed to receive and remove the stream label header";
      default -> "";
    };
  }

  /** Reads the header of a user message. */
  static int readUserLength(MsgpackReader in) {
    long length = 0;
    for (var struct = in.struct(USER); struct.next(); ) {
      length = in.int64();
    }
    return bounded("user message length", length, MAX_BYTES);
  }

  static int bounded(String what, long value, int limit) {
    if (value < 0 || value > limit) {
      throw new MalformedMessageException("%s (%d) exceeds limit".formatted(what, value));
    }
    return (int) value;
  }
}
