package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.MalformedRpcException;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcRequestReader;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** One client: reads its requests in one virtual thread and writes to it in another. */
final class ServerConnection {
  /** How long to wait until the last answers are sent, before the connection is closed. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

  private final ClientChannel channel;
  private final RpcAuthenticator authenticator;
  private final RpcSession session;
  private final WriteQueue writeQueue;
  private final Log log;
  private final Telemetry telemetry;
  private final long startedNanos = System.nanoTime();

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
      channel.open();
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
    } finally {
      writeQueue.close();
    }
  }

  private void answerRequests() throws IOException, InterruptedException {
    try {
      var requests = new RpcRequestReader(new FlushingInputStream(channel.in(), session));
      for (Optional<RpcCall> call = requests.next(); call.isPresent(); call = requests.next()) {
        telemetry.count("agent.ipc.command", 1);
        session.handle(call.get());
      }
    } catch (ConnectionRejectedException e) {
      log.log(Level.ERR, () -> "agent.ipc: Failed to evaluate request: " + e.getMessage());
    } catch (MalformedRpcException e) {
      String what =
          e.isBody()
              ? "Failed to evaluate request: decode failed"
              : "failed to decode request header";
      log.log(Level.ERR, () -> "agent.ipc: %s: %s from=%s".formatted(what, e.getMessage(), this));
    } catch (RuntimeException e) {
      log.log(
          Level.ERR,
          () ->
              "agent.ipc: internal error, closed %s: %s at %s (please report it)"
                  .formatted(this, e, e.getStackTrace()[0]));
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

  /** How long ago it was accepted. */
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
