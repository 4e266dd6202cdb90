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
  /** Senders need only two: a compound in a compressed message. */
  public static final int MAX_NESTING = 16;

  /**
   * The most messages and layers in one datagram. Senders use one compound, which has 255 parts at
   * most. More is an attempt to overload this member with a few bytes.
   */
  static final int MAX_PARTS = 255 + MAX_NESTING;

  /** The most decompressed bytes of all parts of one datagram: four times the limit of UDP. */
  public static final int MAX_INFLATED_BYTES = 4 * 65_536;

  private final Label label;
  private final boolean compression;
  private final Keyring keyring;
  private final PacketEncryption encryption;
  private final Lzw.Decompressor lzw = new Lzw.Decompressor();
  private final CompressionCache compressionCache;

  /**
   * @param label empty for none
   * @param compression whether to compress datagrams that get shorter by it
   * @param keyring read for every packet, so that its changes take effect at once
   * @param nonces cryptographically strong outside of simulations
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
    /** A complete message. Its byte arrays are not shared. */
    void onMessage(Message message);

    /**
     * A part of the datagram, or all of it, is malformed. The parts before and after it are still
     * decoded.
     */
    void onMalformed(MalformedMessageException cause);
  }

  /**
   * The most bytes that label and encryption add to a packet. They must be left free within the
   * configured packet size. Compression and checksum do not count, as in Serf.
   */
  public int overhead() {
    return label.header().length
        + (keyring.isEnabled() ? PacketEncryption.overhead(PacketEncryption.VERSION) : 0);
  }

  /**
   * The datagram for one message or compound.
   *
   * @param withCrc whether to add a checksum: for receivers that are known to support memberlist's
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

  /** The length of a packet that {@link #encode} does not compress. */
  public int encodedLength(int packetBytes, boolean withCrc) {
    return overhead() + (withCrc ? Crc.HEADER_BYTES : 0) + packetBytes;
  }

  /**
   * Decodes a datagram. Never throws because of its bytes: malformed parts are reported to the
   * sink.
   */
  public void decode(byte[] datagram, Sink sink) {
    byte[] bytes = datagram;
    int from;
    int length;
    try {
      from = label.strip(bytes);
      if (keyring.isEnabled()) {
        byte[] opened = decrypt(bytes, from);
        from = opened == bytes ? from : 0;
        bytes = opened;
      }
      length = bytes.length - from;
      if (Crc.isPresent(bytes, from, length)) {
        Crc.verify(bytes, from, length);
        from += Crc.HEADER_BYTES;
        length -= Crc.HEADER_BYTES;
      }
    } catch (MalformedMessageException e) {
      sink.onMalformed(e);
      return;
    }
    new Unpacking(sink, lzw).open(bytes, from, length, 0);
  }

  /** The decrypted bytes, or the same array if they are in clear and that is allowed. */
  private byte[] decrypt(byte[] bytes, int from) {
    try {
      return encryption.open(bytes, from, bytes.length - from, label.bytes()).plaintext();
    } catch (MalformedMessageException e) {
      // As in memberlist: only a key that fits distinguishes an encrypted datagram from a clear
      // one.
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

    void open(byte[] bytes, int from, int length, int depth) {
      parts++;
      if (parts > MAX_PARTS) {
        if (parts == MAX_PARTS + 1) {
          sink.onMalformed(
              new MalformedMessageException(
                  DropReason.TOO_LARGE, "a datagram has more than " + MAX_PARTS + " parts"));
        }
        return;
      }
      int type = length == 0 ? -1 : bytes[from] & 0xff;
      boolean isLayer = type == MessageType.COMPRESS || type == MessageType.COMPOUND;
      if (isLayer && depth == MAX_NESTING) {
        sink.onMalformed(
            new MalformedMessageException("layers are nested deeper than " + MAX_NESTING));
      } else if (type == MessageType.COMPRESS) {
        openCompressed(bytes, from, length, depth);
      } else if (type == MessageType.COMPOUND) {
        openCompound(bytes, from, length, depth);
      } else {
        openMessage(bytes, from, length);
      }
    }

    private void openCompressed(byte[] bytes, int from, int length, int depth) {
      byte[] plain;
      try {
        plain = Compression.unwrap(bytes, from, length, inflatedBytesLeft, lzw).plain();
      } catch (MalformedMessageException e) {
        sink.onMalformed(e.causing("Failed to decompress payload"));
        return;
      }
      inflatedBytesLeft -= plain.length;
      open(plain, 0, plain.length, depth + 1);
    }

    private void openCompound(byte[] bytes, int from, int length, int depth) {
      try {
        Compound.requireLengths(bytes, from, length);
      } catch (MalformedMessageException e) {
        sink.onMalformed(e);
        return;
      }
      int truncated =
          Compound.split(
              bytes, from, length, (part, partLength) -> open(bytes, part, partLength, depth + 1));
      if (truncated > 0) {
        sink.onMalformed(Compound.truncated(truncated));
      }
    }

    private void openMessage(byte[] bytes, int from, int length) {
      Message message;
      try {
        message = MessageCodec.decode(bytes, from, length);
      } catch (MalformedMessageException e) {
        sink.onMalformed(e);
        return;
      }
      if (message instanceof Message.ErrorResponse) {
        sink.onMalformed(MessageCodec.unsupported(MessageType.ERROR));
      } else {
        sink.onMessage(message);
      }
    }
  }
}
