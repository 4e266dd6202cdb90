package io.kserf.swim.wire;

import io.kserf.swim.DropReason;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import java.util.random.RandomGenerator;

/**
 * Encodes and decodes the layers of a datagram, from the outside to the inside: label, encryption,
 * checksum, then compression and compounds in any nesting. Use it only on the instance's thread.
 */
public final class PacketCodec {
  /** Legitimate senders nest only two layers: a compound inside a compressed message. */
  static final int MAX_NESTING = 16;

  /**
   * The maximum number of messages and layers in one datagram. Legitimate senders use one compound
   * with at most 255 parts, so anything more is an attempt to overload this member.
   */
  static final int MAX_PARTS = 255 + MAX_NESTING;

  /**
   * The limit for all decompressed parts of one datagram, which is four times the UDP size limit.
   */
  public static final int MAX_INFLATED_BYTES = 4 * 65_536;

  private final Label label;
  private final boolean compression;
  private final Keyring keyring;
  private final PacketEncryption encryption;
  private final Lzw.Decompressor lzw = new Lzw.Decompressor();
  private final CompressionCache compressionCache;

  /**
   * @param label the cluster's label, or empty for none
   * @param compression whether to compress datagrams that become shorter as a result
   * @param keyring read for every packet, so that changes take effect immediately
   * @param nonces a source that must be cryptographically strong except in simulations
   */
  public PacketCodec(String label, boolean compression, Keyring keyring, RandomGenerator nonces) {
    this.label = new Label(label);
    this.compression = compression;
    this.keyring = keyring;
    this.encryption = new PacketEncryption(keyring, nonces);
    this.compressionCache = new CompressionCache(nonces.nextInt());
  }

  /** Receives the messages of a datagram. If it throws, the rest of the datagram is not decoded. */
  public interface Sink {
    /** Receives a complete message. Its byte arrays are not shared. */
    void onMessage(Message message);

    /**
     * Reports that the datagram or one of its parts is malformed. The other parts are still
     * decoded.
     */
    void onMalformed(MalformedMessageException cause);
  }

  /**
   * Returns the maximum number of bytes that the label and encryption add to a packet. These bytes
   * count towards the packet size, but as in Serf, the checksum does not.
   */
  public int overhead() {
    return label.header().length
        + (keyring.isEnabled() ? PacketEncryption.overhead(PacketEncryption.VERSION) : 0);
  }

  /**
   * Encodes one message or compound as a datagram.
   *
   * @param withCrc whether to add a checksum, which requires a receiver that supports memberlist
   *     protocol 5
   */
  public byte[] encode(byte[] message, boolean withCrc) {
    byte[] packet = compression ? compressionCache.wrapIfShorter(message) : message;
    if (withCrc) {
      packet = Crc.wrap(packet);
    }
    if (keyring.encrypts()) {
      return encryption.seal(PacketEncryption.VERSION, label.header(), packet, label.bytes());
    }
    return Bytes.concat(label.header(), packet);
  }

  /** Returns the length that {@link #encode} produces without compression. */
  public int encodedLength(int packetBytes, boolean withCrc) {
    return overhead() + (withCrc ? Crc.HEADER_BYTES : 0) + packetBytes;
  }

  /**
   * Decodes a datagram. Malformed input is reported to the sink instead of causing an exception.
   */
  public void decode(byte[] datagram, Sink sink) {
    byte[] bytes = datagram;
    int from;
    try {
      from = label.strip(bytes);
      if (keyring.isEnabled()) {
        byte[] opened = decrypt(bytes, from);
        from = opened == bytes ? from : 0;
        bytes = opened;
      }
      if (Crc.isPresent(bytes, from, bytes.length - from)) {
        Crc.verify(bytes, from, bytes.length - from);
        from += Crc.HEADER_BYTES;
      }
    } catch (MalformedMessageException e) {
      sink.onMalformed(e);
      return;
    }
    new Unpacking(sink, lzw).open(bytes, from, bytes.length - from, 0);
  }

  /**
   * Returns the decrypted bytes, or the same array if it is cleartext and cleartext is accepted.
   */
  private byte[] decrypt(byte[] bytes, int from) {
    try {
      return encryption.open(bytes, from, bytes.length - from, label.bytes());
    } catch (MalformedMessageException e) {
      // As in memberlist, only successful decryption distinguishes an encrypted datagram from
      // cleartext.
      if (keyring.acceptsClear()) {
        return bytes;
      }
      throw e.causing("Decrypt packet failed");
    }
  }

  /** Decodes the inner layers of one datagram, within their limits. */
  private static final class Unpacking {
    private final Sink sink;
    private final Lzw.Decompressor lzw;
    private int inflatedBytesLeft = MAX_INFLATED_BYTES;
    private int parts;

    Unpacking(Sink sink, Lzw.Decompressor lzw) {
      this.sink = sink;
      this.lzw = lzw;
    }

    /** Decodes one part. An error in it does not affect the other parts. */
    void open(byte[] bytes, int from, int length, int depth) {
      if (++parts > MAX_PARTS + 1) {
        return;
      }
      Message message = null;
      byte[] plain = null;
      try {
        if (parts > MAX_PARTS) {
          throw new MalformedMessageException(
              DropReason.TOO_LARGE, "a datagram has more than " + MAX_PARTS + " parts");
        }
        switch (typeAt(bytes, from, length, depth)) {
          case MessageType.COMPOUND -> {}
          case MessageType.COMPRESS -> plain = decompress(bytes, from, length);
          case MessageType.ERROR -> throw MessageCodec.unsupported(MessageType.ERROR);
          default -> message = MessageCodec.decode(bytes, from, length);
        }
      } catch (MalformedMessageException e) {
        sink.onMalformed(e);
        return;
      }
      // The sink is called outside the try block, because its exceptions are not decoding errors.
      if (message != null) {
        sink.onMessage(message);
      } else if (plain != null) {
        inflatedBytesLeft -= plain.length;
        open(plain, 0, plain.length, depth + 1);
      } else {
        Compound.split(bytes, from, length, (at, size) -> open(bytes, at, size, depth + 1))
            .ifPresent(sink::onMalformed);
      }
    }

    private byte[] decompress(byte[] bytes, int from, int length) {
      try {
        return Compression.unwrap(bytes, from, length, inflatedBytesLeft, lzw);
      } catch (MalformedMessageException e) {
        throw e.causing("Failed to decompress payload");
      }
    }
  }

  /**
   * Returns the type byte of a part of a datagram, or -1 if the part is empty.
   *
   * @throws MalformedMessageException if the part is a layer that is nested too deeply
   */
  public static int typeAt(byte[] bytes, int from, int length, int depth) {
    int type = length == 0 ? -1 : bytes[from] & 0xff;
    if (depth == MAX_NESTING && (type == MessageType.COMPRESS || type == MessageType.COMPOUND)) {
      throw new MalformedMessageException("layers are nested deeper than " + MAX_NESTING);
    }
    return type;
  }
}
