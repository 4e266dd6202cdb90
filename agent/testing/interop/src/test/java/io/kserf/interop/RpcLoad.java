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
 * A client that asks for the members over and over and costs nearly nothing itself: it does not
 * decode the answers, which are of one length while no member changes, and only looks at how each
 * one begins.
 */
final class RpcLoad implements AutoCloseable {
  private static final long SEQ = 7;

  /** The header of an answer: a map, its two names, no error, and the number. */
  private static final int HEADER_BYTES = 13;

  private static final int SETTLE_MILLIS = 500;

  private final Socket socket;
  private final DataInputStream in;
  private final byte[] request;
  private final byte[] answer;
  private final byte[] begin;

  /** Connects, and reads a first answer, which gives the length and the header of all. */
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

  /** Reads until nothing more comes. */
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
      // That was all.
    }
    socket.setSoTimeout(0);
    return bytes.toByteArray();
  }

  int answerBytes() {
    return answer.length;
  }

  /**
   * Sends requests until the deadline by {@link System#nanoTime()}, and reads all answers.
   *
   * @param underWay how many requests wait for their answers; where that is more than one, half of
   *     them go out at once
   * @return how many answers came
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
      // It is closed for us in any case.
    }
  }
}
