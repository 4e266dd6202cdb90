package io.kserf.swim.dissector;

import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Compression.DecompressedMessage;
import io.kserf.swim.wire.EncryptionDetails;
import io.kserf.swim.wire.Label;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PacketEncryption;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import java.util.Optional;

/**
 * The message of a stream and the layers around it, for tools that display streams.
 *
 * @param label the cluster's label, or empty for none. Only the client writes it
 * @param writer the side that wrote the stream
 * @param encryption how the message was encrypted, or empty for cleartext
 * @param decompressed the decompressed message, if it was compressed
 * @param type the first byte of the message
 * @param trailingBytes the number of bytes after the message
 */
public record DissectedStream(
    String label,
    StreamRole writer,
    Optional<EncryptionDetails> encryption,
    Optional<DecompressedMessage> decompressed,
    int type,
    Message message,
    int trailingBytes) {

  /**
   * Decodes the bytes that one side of a connection wrote. A leading label identifies that side as
   * the client. Without labels, both sides use the same format.
   *
   * @param stream the bytes of one side, which contain a message of at most 20 MiB
   * @param label the cluster's label. If it is empty, the label at the start of the stream is used
   * @param keyring a disabled keyring for cleartext streams
   * @throws MalformedMessageException if the stream does not start with a complete message for this
   *     cluster
   */
  public static DissectedStream open(byte[] stream, String label, Keyring keyring) {
    String written = Label.textIn(stream);
    StreamRole writer = written.isEmpty() ? StreamRole.SERVER : StreamRole.CLIENT;
    var frame = new StreamFrameDecoder(writer);
    if (!frame.offer(stream)) {
      throw new MalformedMessageException(
          "the message is incomplete after %d bytes".formatted(stream.length));
    }
    byte[] whole = frame.bytes();
    String cluster = label.isEmpty() ? written : label;
    var codec = new StreamCodec(cluster, false, keyring, PacketEncryption.NO_NONCES);
    StreamCodec.Layers layers = codec.dissect(whole, writer);
    return new DissectedStream(
        cluster,
        writer,
        Optional.ofNullable(layers.encryption()),
        Optional.ofNullable(layers.decompressed()),
        layers.type(),
        layers.message(),
        stream.length - whole.length);
  }
}
