package io.kserf.rpc.protocol;

import io.kserf.swim.msgpack.MsgpackFormat;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Splits a stream into msgpack values and enforces {@link RpcLimits}. Memory use grows with the
 * bytes that have arrived, never with the length that a header announces. The decoder buffers, so
 * it must be the stream's only reader. Not thread-safe.
 */
final class MsgpackDecoder {
  private static final int BUFFER_BYTES = 8_192;

  private final InputStream in;
  private final RpcLimits limits;

  /** Bytes that were read ahead. */
  private final byte[] input = new byte[BUFFER_BYTES];

  private int inputPosition;
  private int inputEnd;

  /** The value that is being read. */
  private byte[] value = new byte[BUFFER_BYTES];

  private int valueLength;
  private int elementCount;

  MsgpackDecoder(InputStream in, RpcLimits limits) {
    this.in = in;
    this.limits = limits;
  }

  /** Waits for the next value, and returns false at the end of the stream. */
  boolean hasNext() throws IOException {
    if (inputPosition == inputEnd) {
      inputPosition = 0;
      inputEnd = Math.max(0, in.read(input));
    }
    return inputPosition < inputEnd;
  }

  /** Returns the first byte of the next value. {@link #hasNext} must have returned true. */
  byte peek() {
    return input[inputPosition];
  }

  /**
   * Returns the bytes of the next value.
   *
   * @throws EOFException if the stream ends before or within the value
   * @throws MalformedRpcException if the value is not msgpack or exceeds a limit
   */
  byte[] next() throws IOException {
    valueLength = 0;
    elementCount = 0;
    readValue(0);
    byte[] whole = Arrays.copyOf(value, valueLength);
    if (value.length > BUFFER_BYTES) {
      value = new byte[BUFFER_BYTES];
    }
    return whole;
  }

  private void readValue(int depth) throws IOException {
    int start = valueLength;
    read(1);
    int type = value[start] & 0xff;
    if (type == MsgpackFormat.UNUSED) {
      throw new MalformedRpcException("not msgpack: no value starts with c1");
    }
    read(MsgpackFormat.headerLength(type) - 1);
    long payload = MsgpackFormat.payloadLength(value, start);
    if (payload > limits.stringBytes() || valueLength + payload > limits.messageBytes()) {
      throw new MalformedRpcException(
          "a string or byte array of %d bytes is too long".formatted(payload));
    }
    read((int) payload);
    readElements(MsgpackFormat.elementCount(value, start), depth + 1);
  }

  /** Reads the elements of a list or map. For other values, {@code count} is 0. */
  private void readElements(long count, int depth) throws IOException {
    if (count > 0 && depth > limits.depth()) {
      throw new MalformedRpcException("more than %d levels deep".formatted(limits.depth()));
    }
    if (count > limits.elements() - elementCount) {
      throw new MalformedRpcException(
          "a list or map of %d values, but the limit allows only %d more"
              .formatted(count, limits.elements() - elementCount));
    }
    elementCount += (int) count;
    for (int i = 0; i < count; i++) {
      readValue(depth);
    }
  }

  private void read(int count) throws IOException {
    if (valueLength + count > limits.messageBytes()) {
      throw new MalformedRpcException(
          "a message of over %d bytes".formatted(limits.messageBytes()));
    }
    int missing = count;
    while (missing > 0) {
      if (!hasNext()) {
        throw new EOFException("the connection ended within a message");
      }
      int chunk = Math.min(missing, inputEnd - inputPosition);
      if (valueLength + chunk > value.length) {
        value = Arrays.copyOf(value, Math.max(2 * value.length, valueLength + chunk));
      }
      System.arraycopy(input, inputPosition, value, valueLength, chunk);
      inputPosition += chunk;
      valueLength += chunk;
      missing -= chunk;
    }
  }
}
