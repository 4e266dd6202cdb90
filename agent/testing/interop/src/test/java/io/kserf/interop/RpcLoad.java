package io.kserf.interop;

import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;

/**
 * A very cheap client that repeatedly requests the member list. It does not decode the responses,
 * whose length is constant while no member changes, and checks only their first bytes.
 */
final class RpcLoad implements AutoCloseable {
  private static final long SEQ = 7;

  /**
   * The length of a response header: a map with two keys, an empty error, and the sequence number.
   */
  private static final int HEADER_BYTES = 13;

  private static final int SETTLE_MILLIS = 500;

  private final Socket socket;
  private final DataInputStream in;
  private final byte[] request;
  private final byte[] answer;
  private final byte[] begin;

  /** Connects, and reads a first response to learn the length and header of all responses. */
  RpcLoad(InetSocketAddress agent) {
    try {
      socket = new Socket(agent.getAddress(), agent.getPort());
      socket.setTcpNoDelay(true);
      in = new DataInputStream(socket.getInputStream());
      send(new RpcCall(SEQ, new RpcRequest.Handshake(1)), 1);
      in.readFully(new byte[HEADER_BYTES]);
      request = RpcEncoder.request(new RpcCall(SEQ, new RpcRequest.Members()));
      answer = firstAnswer();
      begin = Arrays.copyOf(answer, HEADER_BYTES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void send(RpcCall call, int times) throws IOException {
    write(RpcEncoder.request(call), times);
  }

  private void write(byte[] message, int times) throws IOException {
    var batch = new ByteArrayOutputStream(message.length * times);
    for (int i = 0; i < times; i++) {
      batch.writeBytes(message);
    }
    socket.getOutputStream().write(batch.toByteArray());
  }

  /** Reads until no more data arrives. */
  private byte[] firstAnswer() throws IOException {
    write(request, 1);
    var bytes = new ByteArrayOutputStream();
    bytes.write(in.readByte());
    socket.setSoTimeout(SETTLE_MILLIS);
    try {
      for (int next = in.read(); next >= 0; next = in.read()) {
        bytes.write(next);
      }
    } catch (SocketTimeoutException e) {
      // The response is complete.
    }
    socket.setSoTimeout(0);
    return bytes.toByteArray();
  }

  int answerBytes() {
    return answer.length;
  }

  /**
   * Sends requests until the deadline, given as {@link System#nanoTime()}, and reads all responses.
   *
   * @param underWay the number of requests in flight; if it is more than one, half of them are sent
   *     at a time
   * @return the number of responses
   */
  long run(long deadline, int underWay) {
    int batch = Math.max(1, underWay / 2);
    int ahead = underWay - batch;
    try {
      long answered = 0;
      write(request, ahead);
      while (System.nanoTime() < deadline) {
        write(request, batch);
        answered += take(batch);
      }
      return answered + take(ahead);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int take(int answers) throws IOException {
    for (int i = 0; i < answers; i++) {
      in.readFully(answer);
      if (!Arrays.equals(begin, 0, HEADER_BYTES, answer, 0, HEADER_BYTES)) {
        throw new IOException("an answer was of another length: the cluster has changed");
      }
    }
    return answers;
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is unusable either way.
    }
  }
}
