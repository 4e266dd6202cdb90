package io.kserf.swim.runtime;

import io.kserf.swim.Address;
import java.time.Duration;

/**
 * Connects an instance to other members. The shell implements this interface. Its methods are
 * called from the instance's thread and must not block.
 */
public interface Network {
  /**
   * Sends one packet from the gossip socket. Delivery is best effort: packets can be lost,
   * duplicated or reordered without notice.
   *
   * @throws SendFailedException if the remote host is unreachable or refuses the packet
   */
  void send(Address to, byte[] datagram);

  /**
   * Opens a stream to {@code to}, writes {@code request}, and reads one complete message as the
   * reply. The reply consists of the raw bytes from the start of the stream; see {@link
   * io.kserf.swim.wire.StreamFrameDecoder}. The handler is called once, asynchronously on the
   * instance's thread, and no later than {@code timeout}. If no connection is established, the
   * failure is a {@link ConnectFailedException}.
   */
  void exchange(Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply);
}
