package io.kserf.rpc.tls;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The certificates that a server presents and trusts.
 *
 * @param certificate a PEM file with the server's certificate, followed by its issuers
 * @param key a PEM file with the private key
 * @param clientCa a PEM file with the CA certificates that are trusted for clients; empty if
 *     clients need no certificate
 */
public record ServerTls(Path certificate, Path key, Optional<Path> clientCa) {}
