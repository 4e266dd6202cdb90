package io.kserf.rpc.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * The server side of TLS 1.2 and 1.3. When a client connects, the server checks whether its files
 * have changed, at most once per second. If the new files are unusable, for example because only
 * the certificate has been replaced so far, the server warns once and keeps using the previous
 * files. Thread-safe.
 */
public final class TlsServer {
  private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int FINAL_READ_MILLIS = 1000;
  private static final int MAX_UNREAD_BYTES = 64 << 10;

  private final ServerTls files;
  private final Consumer<String> warnings;
  private final LongSupplier nanoTime;

  // All guarded by this.
  private SSLContext context;
  private List<FileVersion> fileVersions;
  private long checkedAt;

  TlsServer(ServerTls files, Consumer<String> warnings, LongSupplier nanoTime) {
    // The server has only one certificate, so it does not need the server name indication. The JDK
    // would refuse names with an underscore, which Docker gives to services.
    System.setProperty("jdk.tls.server.disableExtensions", "server_name");
    this.files = files;
    this.warnings = warnings;
    this.nanoTime = nanoTime;
    this.checkedAt = nanoTime.getAsLong();
    this.fileVersions = versionsOf(files);
    this.context = context(files, warnings);
  }

  /**
   * Reads the files.
   *
   * @param warnings receives a line for each problem that is not fatal, such as an expired
   *     certificate or unusable new files; runs on a thread that calls {@link #handshake}
   * @throws TlsException if a file cannot be used
   */
  public static TlsServer load(ServerTls files, Consumer<String> warnings) {
    return new TlsServer(files, warnings, System::nanoTime);
  }

  /**
   * Performs the handshake with a client. Blocks until the handshake is complete, or another thread
   * closes the accepted socket. Refusing a client may take an extra second, so that the client
   * receives the reason.
   *
   * <p>To end the connection, close the accepted socket. Closing the returned socket leaves the
   * accepted socket open, and waits for a blocked writer.
   *
   * @throws IOException if either side refuses the other, or the client disconnects. The accepted
   *     socket is then closed, and {@link #explain} returns the reason.
   */
  public SSLSocket handshake(Socket accepted) throws IOException {
    return handshake(accepted, new byte[0]);
  }

  /**
   * Like {@link #handshake(Socket)}, for a caller that has already read the client's first bytes.
   */
  public SSLSocket handshake(Socket accepted, byte[] consumed) throws IOException {
    // autoClose is false, because closing the accepted socket would reset the connection before the
    // client has received the reason for a refusal.
    var socket =
        (SSLSocket)
            currentContext()
                .getSocketFactory()
                .createSocket(accepted, new ByteArrayInputStream(consumed), false);

    socket.setEnabledProtocols(SslContexts.PROTOCOLS);
    socket.setNeedClientAuth(files.clientCa().isPresent());
    try {
      socket.startHandshake();
      return socket;
    } catch (IOException e) {
      closeAfterReading(accepted);
      throw e;
    }
  }

  /** The alert would be lost if the socket were closed before the client's bytes are read. */
  private static void closeAfterReading(Socket accepted) {
    try (accepted) {
      accepted.shutdownOutput();
      accepted.setSoTimeout(FINAL_READ_MILLIS);
      accepted.getInputStream().readNBytes(MAX_UNREAD_BYTES);
    } catch (IOException e) {
      // The client has closed the connection, or keeps it open too long.
    }
  }

  /** Returns a log text for a failed read, write or handshake, if the cause is related to TLS. */
  public static Optional<String> explain(IOException failure) {
    return HandshakeFailure.of(failure)
        .map(handshakeFailure -> handshakeFailure.describeForServer(failure));
  }

  private synchronized SSLContext currentContext() {
    long now = nanoTime.getAsLong();
    if (now - checkedAt >= CHECK_NANOS) {
      checkedAt = now;
      List<FileVersion> currentVersions = versionsOf(files);
      if (!currentVersions.equals(fileVersions)) {
        reload(currentVersions);
      }
    }
    return context;
  }

  /** Reads the files now, even if they seem unchanged. */
  public synchronized void reload() {
    reload(versionsOf(files));
  }

  /**
   * @param currentVersions taken before the files are read, so that the next check detects a file
   *     that is replaced in the meantime
   */
  private void reload(List<FileVersion> currentVersions) {
    fileVersions = currentVersions;
    try {
      context = context(files, warnings);
    } catch (TlsException e) {
      warnings.accept("the last good TLS files stay in use: " + e.getMessage());
    }
  }

  private static SSLContext context(ServerTls files, Consumer<String> warnings) {
    var keyManager = SingleCertificateKeyManager.read(files.certificate(), files.key(), warnings);
    return SslContexts.ofServer(keyManager, files.clientCa(), warnings);
  }

  private static List<FileVersion> versionsOf(ServerTls files) {
    Stream<Path> own = Stream.of(files.certificate(), files.key());
    return Stream.concat(own, files.clientCa().stream()).map(FileVersion::of).toList();
  }
}
