package io.kserf.swim.runtime;

import io.kserf.swim.Address;
import java.time.Duration;

/**
 * How the instance reaches other members. Implemented by the shell; called from the instance's
 * thread; never blocks.
 */
public interface Network {
  /**
   * Sends one datagram from the gossip socket. Best effort: a datagram may be lost, repeated or
   * reordered without notice.
   *
   * @throws SendFailedException if the send fails for a reason that lies with the remote side
   *     (unreachable, refused)
   */
  void send(Address to, byte[] datagram);

  /**
   * Opens a stream to {@code to}, writes {@code request} and reads one complete message as the
   * reply, in raw bytes from the start of the stream (see {@link
   * io.kserf.swim.wire.StreamFrameDecoder}). Calls exactly one of the reply's methods, later, on
   * the instance's thread, at the latest after {@code timeout}. If there is no connection, the
   * failure is a {@link ConnectFailedException}.
   */
  void exchange(Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply);
}
