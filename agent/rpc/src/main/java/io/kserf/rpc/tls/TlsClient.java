package io.kserf.rpc.tls;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * The client side of TLS 1.2 and 1.3. A server must present a certificate that a trusted CA issued
 * for the dialed name. The files are read for the first connection, and again whenever they have
 * changed. Share one instance between connections, so that later connections to a server resume the
 * session instead of repeating the full handshake. Thread-safe.
 */
public final class TlsClient {
  private final ClientTls files;
  private final Consumer<String> warnings;

  // Guarded by this.
  private @Nullable SSLContext context;
  private List<FileVersion> fileVersions = List.of();

  /** Creates a client that logs its warnings. The files are not read yet. */
  public TlsClient(ClientTls files) {
    this(files, TlsClient::warn);
  }

  private static void warn(String warning) {
    System.getLogger(TlsClient.class.getName()).log(Level.WARNING, warning);
  }

  /**
   * Creates a client. The files are not read yet.
   *
   * @param warnings receives a line for each problem that is not fatal, such as an expired
   *     certificate; runs on the connecting thread
   */
  public TlsClient(ClientTls files, Consumer<String> warnings) {
    this.files = files;
    this.warnings = warnings;
  }

  public ClientTls files() {
    return files;
  }

  /**
   * Returns a context for clients that create their own sockets and verify host names, such as HTTP
   * clients.
   *
   * @throws TlsException if a file cannot be used
   */
  public synchronized SSLContext context() {
    // The versions are taken first, so that the next call detects a file that is replaced while it
    // is read.
    List<FileVersion> currentVersions = files.paths().map(FileVersion::of).toList();
    if (context == null || !currentVersions.equals(fileVersions)) {
      context = read(files, warnings);
      fileVersions = currentVersions;
    }
    return context;
  }

  private static SSLContext read(ClientTls files, Consumer<String> warnings) {
    Optional<SingleCertificateKeyManager> keyManager =
        files
            .certificate()
            .map(
                certificate ->
                    SingleCertificateKeyManager.read(
                        certificate, files.key().orElse(certificate), warnings));
    if (keyManager.isEmpty() && files.key().isPresent()) {
      throw new TlsException(
          "a private key without a certificate: " + files.key().get(),
          "specify the certificate file as well",
          null);
    }
    return SslContexts.ofClient(keyManager, files.ca(), files.serverName(), warnings);
  }

  /**
   * Adds TLS to a connected socket. Nothing is sent before {@link SSLSocket#startHandshake} or the
   * first read or write. If a writer may be blocked, close the underlying socket, because closing
   * the returned socket would wait for the writer.
   *
   * @param host the name or IP address that was dialed
   * @throws TlsException if a file cannot be used
   */
  public SSLSocket wrap(Socket connected, String host) throws IOException {
    String name = files.serverName().isEmpty() ? host : files.serverName();
    var socket =
        (SSLSocket)
            context().getSocketFactory().createSocket(connected, name, connected.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setProtocols(SslContexts.PROTOCOLS);
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    // Java servers refuse a server name indication that contains an underscore.
    if (!isAddress(name) && !NamedServerCheck.isNeededFor(name)) {
      parameters.setServerNames(List.of(serverNameIndication(name)));
    }
    socket.setSSLParameters(parameters);
    return socket;
  }

  /** RFC 6066 allows no IP addresses in the server name indication. */
  private static boolean isAddress(String name) {
    return name.indexOf(':') >= 0
        || !name.isEmpty() && name.chars().allMatch(c -> c >= '0' && c <= '9' || c == '.');
  }

  private static SNIHostName serverNameIndication(String name) {
    try {
      return new SNIHostName(name);
    } catch (IllegalArgumentException e) {
      throw new TlsException(
          "'%s' is not a valid server name".formatted(name),
          "use a host name such as agent.example, or an IP address",
          e);
    }
  }

  /**
   * Explains why the handshake failed.
   *
   * @param agent names the server in the message
   */
  public TlsException explainHandshake(IOException failure, String agent) {
    // A server that refuses the client may close the connection before the client has read the
    // alert.
    return HandshakeFailure.of(failure)
        .orElse(HandshakeFailure.CLOSED)
        .toClientException(agent, files, failure);
  }

  /**
   * Explains why a read or write failed, if the cause is related to TLS. A server may refuse a
   * client's certificate after the client has completed the handshake.
   *
   * @param agent names the server in the message
   */
  public Optional<TlsException> explain(IOException failure, String agent) {
    return HandshakeFailure.of(failure)
        .map(handshakeFailure -> handshakeFailure.toClientException(agent, files, failure));
  }
}
