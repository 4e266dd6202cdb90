package io.kserf.operator.agents.connection;

import io.kserf.rpc.tls.ClientTls;
import io.kserf.rpc.tls.TlsClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes certificates to files for RPC clients, in a directory that only the operator can read.
 * {@link #close} deletes the directory.
 */
public final class TlsFiles implements AutoCloseable {
  private static final List<String> NAMES = List.of("ca.pem", "certificate.pem", "key.pem");

  private final Path folder;
  private @Nullable RpcCredentials written;
  private @Nullable TlsClient client;

  public TlsFiles() {
    try {
      // The JDK restricts access to a temporary directory to its owner.
      folder = Files.createTempDirectory("kserf-tls-");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary directory", e);
    }
  }

  /** Returns a client that all connections with these credentials share. */
  public synchronized TlsClient clientFor(RpcCredentials credentials) {
    if (client == null || !credentials.equals(written)) {
      write("ca.pem", credentials.ca());
      write("certificate.pem", credentials.certificate());
      write("key.pem", credentials.key());
      written = credentials;
      var files =
          ClientTls.trusting(folder.resolve("ca.pem"))
              .withCertificate(folder.resolve("certificate.pem"), folder.resolve("key.pem"))
              .withServerName(credentials.serverName());
      client = new TlsClient(files);
    }
    return client;
  }

  private void write(String name, String text) {
    try {
      var temporary = Files.createTempFile(folder, name, "");
      Files.writeString(temporary, text);
      Files.move(temporary, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write certificates to " + folder, e);
    }
  }

  @Override
  public synchronized void close() {
    try {
      for (var name : NAMES) {
        Files.deleteIfExists(folder.resolve(name));
      }
      Files.deleteIfExists(folder);
    } catch (IOException e) {
      // Only the operator's own user can read any remaining files.
    }
  }
}
