package io.kserf.swim.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.IntegerEncoding;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;

/** The compression layer, which is a struct that holds the algorithm and the LZW data. */
public final class Compression {
  private static final StructSchema COMPRESS = StructSchema.of("Algo", "Buf");
  private static final int LZW = 0;

  private Compression() {}

  /** Compresses a message, even if the result is longer. */
  static byte[] wrap(byte[] message, Lzw.Compressor lzw) {
    byte[] data = lzw.run(message);
    return new MsgpackWriter(IntegerEncoding.UNSIGNED, data.length + 24)
        .rawByte(MessageType.COMPRESS)
        .mapHeader(2)
        .field("Algo")
        .unsigned(LZW)
        .field("Buf")
        .bytes(data)
        .toByteArray();
  }

  /**
   * Decompresses a message with a new decompressor. Use this method only for infrequent messages.
   */
  public static byte[] unwrap(byte[] bytes, int from, int length, int limit) {
    return unwrap(bytes, from, length, limit, new Lzw.Decompressor());
  }

  /**
   * Decompresses a message. Both the input and the result include their type bytes.
   *
   * @param limit the maximum size of the decompressed message in bytes
   */
  static byte[] unwrap(byte[] bytes, int from, int length, int limit, Lzw.Decompressor lzw) {
    var in = new MsgpackReader(bytes, from + 1, length - 1);
    int algorithm = LZW;
    int dataFrom = from;
    int dataLength = 0;
    for (var struct = in.struct(COMPRESS); struct.next(); ) {
      if (struct.field().equals("Algo")) {
        algorithm = in.uint8();
      } else {
        dataLength = Math.max(in.bytesHeader(), 0);
        dataFrom = in.advance(dataLength);
      }
    }
    if (algorithm != LZW) {
      throw new MalformedMessageException("cannot decompress unknown algorithm " + algorithm);
    }
    return lzw.run(bytes, dataFrom, dataLength, limit);
  }
}
