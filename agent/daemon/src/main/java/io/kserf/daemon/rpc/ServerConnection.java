package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.MalformedRpcException;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcRequestReader;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.Telemetry;
import io.kserf.swim.wire.PortProtocol;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Serves one client, with one virtual thread that reads its requests and another that writes to it.
 */
final class ServerConnection {
  /** How long to wait for the last responses to be sent before the connection is closed. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

  private final ClientChannel channel;
  private final RpcAuthenticator authenticator;
  private final RpcSession session;
  private final WriteQueue writeQueue;
  private final Log log;
  private final Telemetry telemetry;
  private final long startedNanos = System.nanoTime();
  private int firstByte = -1;

  ServerConnection(
      ClientChannel channel,
      RpcAuthenticator authenticator,
      RpcSession session,
      WriteQueue writeQueue,
      Log log,
      Telemetry telemetry) {
    this.channel = channel;
    this.authenticator = authenticator;
    this.session = session;
    this.writeQueue = writeQueue;
    this.log = log;
    this.telemetry = telemetry;
  }

  /** Serves the client until the connection ends. */
  void serve() {
    try (channel;
        session) {
      channel.handshake();
      log.log(Level.INFO, () -> "agent.ipc: Accepted client: " + this);
      Thread writer = Thread.ofVirtual().name("kserf-rpc-writer").start(this::write);
      answerRequests();
      session.sendAnswers();
      writeQueue.flush(FLUSH_TIMEOUT);
      writeQueue.close();
      writer.join(FLUSH_TIMEOUT);
    } catch (IOException e) {
      // The client has disconnected, or was disconnected.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (OutOfMemoryError e) {
      log.log(
          Level.ERR,
          () ->
              "agent.ipc: Failed to serve client %s: %s"
                  .formatted(this, RpcServer.describeFailure(e)));
    } finally {
      writeQueue.close();
    }
  }

  private void answerRequests() throws IOException, InterruptedException {
    try {
      var requests = new RpcRequestReader(new FlushingInputStream(channel.in()));
      for (Optional<RpcCall> call = requests.next(); call.isPresent(); call = requests.next()) {
        handle(call.get());
      }
    } catch (ConnectionRejectedException e) {
      log.log(Level.ERR, () -> "agent.ipc: Failed to evaluate request: " + e.getMessage());
    } catch (MalformedRpcException e) {
      String what =
          e.isBody()
              ? "Failed to evaluate request: decode failed"
              : "failed to decode request header";
      String hint = PortProtocol.RPC.hintFor(firstByte);
      log.log(
          Level.ERR,
          () -> "agent.ipc: %s: %s from=%s%s".formatted(what, e.getMessage(), this, hint));
    } catch (RuntimeException e) {
      log.log(
          Level.ERR,
          () ->
              "agent.ipc: internal error, closed %s: %s at %s (please report it)"
                  .formatted(this, e, e.getStackTrace()[0]));
    }
  }

  private void handle(RpcCall call) throws InterruptedException {
    try {
      telemetry.count("agent.ipc.command", 1);
      session.handle(call);
    } catch (OutOfMemoryError | RuntimeException e) {
      if (!RpcServer.isResourceExhaustion(e)) {
        throw e;
      }
      // The connection is closed as well, because Serf's client may wait for a body that does not
      // come.
      String reason = RpcServer.describeFailure(e);
      session.fail(call, reason);
      throw new ConnectionRejectedException(
          "'%s' failed: %s".formatted(call.request().command(), reason));
    }
  }

  /**
   * Sends the batched responses before it blocks to read more requests. The request reader only
   * reads into arrays.
   */
  private final class FlushingInputStream extends FilterInputStream {
    FlushingInputStream(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      try {
        session.sendAnswers();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while responding to a client");
      }
      int count = super.read(buffer, offset, length);
      if (firstByte < 0 && count > 0) {
        firstByte = buffer[offset] & 0xff;
      }
      return count;
    }
  }

  private void write() {
    try {
      writeQueue.writeTo(channel.out());
      channel.endOutput();
    } catch (IOException e) {
      close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  boolean isAuthenticated() {
    return authenticator.isAuthenticated();
  }

  /** Returns the time since the connection was accepted. */
  Duration age() {
    return Duration.ofNanos(System.nanoTime() - startedNanos);
  }

  /** Whether the client has not read for longer than this. */
  boolean isStuckFor(Duration limit) {
    return writeQueue.isStuckFor(limit);
  }

  /** Closes the connection from another thread; {@link #serve()} returns soon. */
  void close() {
    writeQueue.close();
    channel.close();
  }

  @Override
  public String toString() {
    return channel.client();
  }
}
