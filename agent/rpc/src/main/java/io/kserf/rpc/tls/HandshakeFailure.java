package io.kserf.rpc.tls;

import java.io.EOFException;
import java.io.IOException;
import java.security.SignatureException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Why a handshake failed. The JDK reports this in the chain of causes, and partly only in messages.
 */
enum HandshakeFailure {
  UNTRUSTED,
  EXPIRED,
  NOT_YET_VALID,
  OTHER_NAME,
  OTHER_CERTIFICATE_FAULT,
  NO_TLS,
  WANTS_CERTIFICATE,
  NO_CLIENT_CERTIFICATE,
  CERTIFICATE_REJECTED,
  CLOSED,
  OTHER;

  /** Empty if the failure is not related to TLS. */
  static Optional<HandshakeFailure> of(IOException failure) {
    HandshakeFailure mostSpecific = null;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      HandshakeFailure causeFailure = ofCause(cause);
      // The innermost cause is the most specific, unless it is OTHER.
      if (causeFailure != null && (mostSpecific == null || causeFailure != OTHER)) {
        mostSpecific = causeFailure;
      }
    }
    return Optional.ofNullable(mostSpecific);
  }

  private static @Nullable HandshakeFailure ofCause(Throwable cause) {
    String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
    return switch (cause) {
      case CertPathBuilderException _, SignatureException _ -> UNTRUSTED;
      case CertificateExpiredException _ -> EXPIRED;
      case CertificateNotYetValidException _ -> NOT_YET_VALID;
      case CertificateException _ when message.contains("subject alternative") -> OTHER_NAME;
      case CertificateException _ when message.contains("no name matching") -> OTHER_NAME;
      case CertificateException _ -> OTHER_CERTIFICATE_FAULT;
      case SSLException _ when message.contains("received fatal alert") -> ofAlert(message);
      case SSLException _ when message.contains("empty client certificate chain") ->
          NO_CLIENT_CERTIFICATE;
      case SSLException _ when message.contains("unrecognized ssl message") -> NO_TLS;
      case SSLException _ when message.contains("remote host terminated") -> CLOSED;
      case SSLException _ -> OTHER;
      case EOFException _ when message.contains("ssl peer") -> CLOSED;
      default -> null;
    };
  }

  /** The alert that the other side has sent, by its name (RFC 8446 §6). */
  private static HandshakeFailure ofAlert(String message) {
    if (message.contains("certificate_required") || message.contains("bad_certificate")) {
      return WANTS_CERTIFICATE;
    }
    return message.contains("unknown_ca") || message.contains("certificate_")
        ? CERTIFICATE_REJECTED
        : OTHER;
  }

  TlsException toClientException(String agent, ClientTls files, IOException failure) {
    String trusted =
        files.ca().map(ca -> "the CA " + ca).orElse("a CA that this Java runtime trusts");
    boolean hasCertificate = files.certificate().isPresent();
    String certificate = "the certificate of agent " + agent;
    BiFunction<String, String, TlsException> error =
        (reason, advice) -> new TlsException(reason, advice, failure);
    return switch (this == WANTS_CERTIFICATE && hasCertificate ? CERTIFICATE_REJECTED : this) {
      case UNTRUSTED ->
          error.apply(
              certificate + " was not issued by " + trusted,
              "check which CA issued the agent's certificate");
      case EXPIRED ->
          error.apply(
              certificate + " has expired", "renew it; the agent reloads the file automatically");
      case NOT_YET_VALID ->
          error.apply(certificate + " is not valid yet", "check this machine's clock");
      case OTHER_NAME ->
          error.apply(
              certificate + " is for another name: " + innermostMessage(failure),
              "connect to a name in the certificate, or set -rpc-tls-server-name");
      case OTHER_CERTIFICATE_FAULT ->
          error.apply(certificate + " is invalid: " + innermostMessage(failure), "");
      case NO_TLS ->
          error.apply(
              "agent %s does not speak TLS".formatted(agent),
              "start it with -rpc-tls-cert, or omit the -rpc-tls flags here");
      case WANTS_CERTIFICATE ->
          error.apply(
              "agent %s requires a client certificate".formatted(agent),
              "pass one from its -rpc-tls-client-ca with -rpc-tls-cert and -rpc-tls-key");
      case CERTIFICATE_REJECTED ->
          error.apply(
              "agent %s does not accept this certificate".formatted(agent),
              "check that it has not expired, and that the agent's -rpc-tls-client-ca issued it");
      case CLOSED ->
          error.apply(
              "agent %s closed the connection in the TLS handshake".formatted(agent),
              "check its log: it may not use TLS on this port, or may require a client certificate");
      case NO_CLIENT_CERTIFICATE, OTHER ->
          error.apply("TLS with agent %s failed: %s".formatted(agent, failure.getMessage()), "");
    };
  }

  /** Returns the reason why a client was refused, for the server's log. */
  String describeForServer(IOException failure) {
    return switch (this) {
      case UNTRUSTED -> "its certificate was not issued by rpc_tls_client_ca";
      case EXPIRED -> "its certificate has expired";
      case NOT_YET_VALID -> "its certificate is not valid yet";
      case OTHER_NAME, OTHER_CERTIFICATE_FAULT ->
          "its certificate is invalid: " + innermostMessage(failure);
      case NO_CLIENT_CERTIFICATE ->
          "it presents no certificate, but rpc_tls_client_ca requires one";
      case NO_TLS -> "it does not speak TLS";
      case WANTS_CERTIFICATE, CERTIFICATE_REJECTED ->
          "it does not accept this agent's certificate: " + failure.getMessage();
      case CLOSED -> "it closed the connection in the TLS handshake";
      case OTHER -> "TLS failed: " + failure.getMessage();
    };
  }

  private static String innermostMessage(Throwable failure) {
    Throwable innermost = failure;
    while (innermost.getCause() != null) {
      innermost = innermost.getCause();
    }
    return String.valueOf(innermost.getMessage());
  }
}
