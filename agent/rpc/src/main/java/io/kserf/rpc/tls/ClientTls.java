package io.kserf.rpc.tls;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The certificates that a client trusts and presents. Files that change are read again for the next
 * connection, so renewing a certificate needs no restart.
 *
 * @param ca a PEM file with the trusted CA certificates; empty to use the Java runtime's trust
 *     store
 * @param certificate a PEM file with the client's certificate, followed by its issuers; empty if
 *     the client presents none
 * @param key a PEM file with the private key; empty if the key is in {@code certificate}
 * @param serverName the name that the server's certificate must contain; empty to use the host that
 *     is dialed
 */
public record ClientTls(
    Optional<Path> ca, Optional<Path> certificate, Optional<Path> key, String serverName) {
  /** Uses the Java runtime's trust store. */
  public static ClientTls ofRuntime() {
    return new ClientTls(Optional.empty(), Optional.empty(), Optional.empty(), "");
  }

  public static ClientTls trusting(Path ca) {
    return ofRuntime().withCa(ca);
  }

  public ClientTls withCa(Path file) {
    return new ClientTls(Optional.of(file), certificate, key, serverName);
  }

  public ClientTls withCertificate(Path certificateFile, Path keyFile) {
    return new ClientTls(ca, Optional.of(certificateFile), Optional.of(keyFile), serverName);
  }

  /**
   * Sets the expected name. Use it if the address is not in the certificate, such as a pod IP or a
   * forwarded port.
   */
  public ClientTls withServerName(String name) {
    return new ClientTls(ca, certificate, key, name);
  }

  Stream<Path> paths() {
    return Stream.of(ca, certificate, key).flatMap(Optional::stream);
  }
}
