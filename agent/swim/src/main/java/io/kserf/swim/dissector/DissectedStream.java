package io.kserf.swim.dissector;

import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Compression.DecompressedMessage;
import io.kserf.swim.wire.EncryptionDetails;
import io.kserf.swim.wire.Label;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import java.util.Optional;

/**
 * One message of a stream, with the layers around it. For tools that show streams.
 *
 * @param label of the cluster, which only the client writes; empty for none
 * @param writer the side that wrote the stream
 * @param encryption how it was encrypted; empty in clear
 * @param decompressed the decompressed message, if it was compressed
 * @param type the first byte of the message
 * @param trailingBytes how many bytes follow the message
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
   * Decodes what one side of a connection wrote. A label at the beginning means that this was the
   * client; without labels both sides write the same format.
   *
   * @param stream the bytes of one side, with a message of at most 20 MiB
   * @param label of the cluster; if empty, the one at the beginning of the stream
   * @param keyring disabled for streams in clear
   * @throws MalformedMessageException if it does not begin with one whole message of this cluster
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
    StreamCodec.Layers layers = StreamCodec.decodingOnly(cluster, keyring).dissect(whole, writer);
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
