package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.serf.SerfException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Decides which requests of a connection are executed. A client must send the handshake first, and
 * then a token if one is required. Over TLS, {@link TlsAcceptor} has already checked the client's
 * certificate.
 */
final class RpcAuthenticator {
  /** The connection is closed after this many wrong tokens. */
  private static final int MAX_WRONG_TOKENS = 5;

  private enum Permission {
    NONE,
    READ,
    ALL
  }

  private final String fullToken;
  private final String readToken;
  private final boolean requiresToken;
  private boolean handshakeDone;
  private int wrongTokens;
  private volatile Permission permission = Permission.NONE;

  /**
   * @param fullToken allows every command; empty if clients need no token
   * @param readToken allows read-only commands; empty if there is no such token
   * @param requiresToken false if clients may skip authentication even though a token is configured
   */
  RpcAuthenticator(String fullToken, String readToken, boolean requiresToken) {
    this.fullToken = fullToken;
    this.readToken = readToken;
    this.requiresToken = requiresToken && !fullToken.isEmpty();
  }

  boolean isHandshakeDone() {
    return handshakeDone;
  }

  /** Thread-safe. */
  boolean isAuthenticated() {
    return permission != Permission.NONE;
  }

  boolean hasTooManyWrongTokens() {
    return wrongTokens >= MAX_WRONG_TOKENS;
  }

  /**
   * @throws SerfException with Serf's text if the handshake is refused
   */
  void handshake(int version) {
    if (handshakeDone) {
      throw new SerfException("Handshake already performed");
    }
    if (version != RpcRequest.Handshake.VERSION) {
      throw new SerfException("Unsupported IPC version");
    }
    handshakeDone = true;
    permission = requiresToken ? Permission.NONE : Permission.ALL;
  }

  /**
   * Returns whether the token is valid. The last valid token counts. If none is configured, only
   * the empty token is valid, as in Serf.
   */
  boolean authenticate(String token) {
    boolean isFull = matches(fullToken, token);
    boolean isRead = matches(readToken, token) && !readToken.isEmpty();
    if (isFull || isRead) {
      permission = isFull ? Permission.ALL : Permission.READ;
    } else {
      wrongTokens++;
    }
    return isFull || isRead;
  }

  /** Compares in constant time. */
  private static boolean matches(String expected, String offered) {
    return MessageDigest.isEqual(
        expected.getBytes(StandardCharsets.UTF_8), offered.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Whether the client's token allows this request. The read token allows only commands that change
   * nothing, return no secret and start no handler, which excludes {@code query} and {@code
   * list-keys}.
   */
  boolean allows(RpcRequest request) {
    return switch (request) {
      case RpcRequest.Members _,
          RpcRequest.MembersFiltered _,
          RpcRequest.Stats _,
          RpcRequest.GetCoordinate _,
          RpcRequest.StreamEvents _,
          RpcRequest.Monitor _ ->
          isAuthenticated();
      // These commands affect only the connection itself.
      case RpcRequest.Handshake _, RpcRequest.Auth _, RpcRequest.Stop _, RpcRequest.Unsupported _ ->
          true;
      default -> permission == Permission.ALL;
    };
  }
}
