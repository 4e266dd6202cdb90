package io.kserf.spectator;

import io.kserf.node.GossipCredentials;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SocketError;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Sends one message to a member over TCP and reads the answer, as members do. The call blocks, and
 * changes nothing in the cluster unless the message does. This class is thread-safe.
 */
public final class StreamRequest {
  private static final int CHUNK_BYTES = 64 << 10;
  private static final int ENCRYPTED = 10;

  private final GossipCredentials credentials;
  private final Duration timeout;
  private final RandomGenerator random;

  /**
   * @param timeout applies to the connection attempt and to each read
   * @param random must be cryptographically strong
   */
  public StreamRequest(GossipCredentials credentials, Duration timeout, RandomGenerator random) {

    this.credentials = credentials;
    this.timeout = timeout;
    this.random = random;
  }

  /**
   * @param request a message of a type that members answer
   */
  public StreamAnswer send(Message request, InetSocketAddress peer) {
    return send(new byte[0], request, peer);
  }

  StreamAnswer send(byte[] prefix, Message request, InetSocketAddress peer) {
    // Encode before connecting, because a member may wait only one second for the request.

    byte[] message = codec(credentials.keyring()).encode(request, StreamRole.CLIENT);
    byte[] bytes = Arrays.copyOf(prefix, prefix.length + message.length);
    System.arraycopy(message, 0, bytes, prefix.length, message.length);
    boolean connected = false;
    try (var socket = new Socket()) {
      int millis = (int) timeout.toMillis();
      socket.connect(peer, millis);
      connected = true;
      socket.setSoTimeout(millis);
      socket.getOutputStream().write(bytes);
      return answer(socket.getInputStream());
    } catch (IOException e) {
      // A peer that closes the connection without reading the whole request resets it.
      return switch (SocketError.of(e)) {
        case TIMED_OUT -> connected ? new StreamAnswer.Hung() : new StreamAnswer.Silent();
        case REFUSED -> new StreamAnswer.Refused();
        default ->
            connected ? new StreamAnswer.Closed() : new StreamAnswer.Broken(SocketError.text(e));
      };
    }
  }

  private StreamCodec codec(Keyring keyring) {
    return new StreamCodec(credentials.label(), false, keyring, random);
  }

  private StreamAnswer answer(InputStream in) throws IOException {
    var frame = new StreamFrameDecoder(StreamRole.SERVER);
    byte[] chunk = new byte[CHUNK_BYTES];
    try {
      while (!frame.isComplete()) {
        int length = in.read(chunk);
        if (length < 0) {
          return frame.size() == 0
              ? new StreamAnswer.Closed()
              : new StreamAnswer.NotMemberlist("the answer is truncated");
        }
        frame.offer(ByteBuffer.wrap(chunk, 0, length));
      }
      return read(frame.bytes());
    } catch (MalformedMessageException e) {
      return new StreamAnswer.NotMemberlist(String.valueOf(e.getMessage()));
    }
  }

  private StreamAnswer read(byte[] bytes) {
    boolean encrypted = bytes[0] == ENCRYPTED;
    Message message;
    try {
      var keyring = encrypted ? credentials.keyring() : Keyring.disabled();
      message = codec(keyring).decode(bytes, StreamRole.SERVER);
    } catch (MalformedMessageException e) {
      return encrypted
          ? new StreamAnswer.UnknownKey()
          : new StreamAnswer.NotMemberlist(String.valueOf(e.getMessage()));
    }
    return message instanceof Message.ErrorResponse(String error)
        ? new StreamAnswer.Rejected(error, encrypted)
        : new StreamAnswer.Answered(message);
  }
}
