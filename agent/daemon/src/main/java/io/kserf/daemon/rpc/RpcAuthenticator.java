package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcRequest;

/**
 * Checks what a connection must send before its commands are executed: the handshake, and a token
 * if one is required. Over TLS, {@link TlsAcceptor} has checked the client's certificate before, if
 * one is required. A Unix socket needs no token.
 */
final class RpcAuthenticator {
  /** The error for a client that may only read. */
  static final String DENIED = "Permission denied: this token may only read";

  private static final int VERSION = 1;

  /** After that many wrong tokens the connection is closed. */
  private static final int MAX_WRONG_TOKENS = 5;

  private final TokenStore tokens;
  private boolean handshakeDone;
  private int wrongTokens;
  private volatile Permission permission = Permission.NONE;

  RpcAuthenticator(TokenStore tokens) {
    this.tokens = tokens;
  }

  /** Whether its commands are executed. Thread-safe. */
  boolean isAuthenticated() {
    return permission != Permission.NONE;
  }

  /** Why the request is refused, in Serf's words; empty if it is not. */
  String refusal(RpcRequest request) {
    if (request instanceof RpcRequest.Handshake) {
      return "";
    }
    if (!handshakeDone) {
      return "Handshake required";
    }
    return isAuthenticated() || request instanceof RpcRequest.Auth ? "" : "Authentication required";
  }

  /** Whether an authenticated client may send this request. */
  boolean allows(RpcRequest request) {
    return permission.allows(request);
  }

  /** Whether the connection must be closed after a refused request. */
  boolean shouldClose() {
    return !handshakeDone || wrongTokens >= MAX_WRONG_TOKENS;
  }

  /** Returns an error, or the empty string. */
  String handshake(RpcRequest.Handshake handshake) {
    if (handshakeDone) {
      return "Handshake already performed";
    }
    if (handshake.version() != VERSION) {
      return "Unsupported IPC version";
    }
    handshakeDone = true;
    permission = tokens.permissionWithoutToken();
    return "";
  }

  /** Returns an error, or the empty string. The last valid token counts. */
  String authenticate(RpcRequest.Auth auth) {
    Permission granted = tokens.permissionOf(auth.authKey());
    if (granted == Permission.NONE) {
      wrongTokens++;
      return "Invalid authentication token";
    }
    permission = granted;
    return "";
  }
}
