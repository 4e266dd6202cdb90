package io.kserf.swim;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Locale;

/**
 * The reason why a socket operation failed. The JDK does not expose {@code errno}, so this is the
 * only class that derives the reason from an exception's type and message.
 */
public enum SocketError {
  /** The remote host is up, but no process listens on the port. */
  REFUSED("connection refused"),
  RESET("connection reset"),
  TIMED_OUT("timed out"),
  NO_ROUTE_TO_HOST("no route to host"),
  NETWORK_UNREACHABLE("network is unreachable"),
  NOT_PERMITTED("operation not permitted"),
  PERMISSION_DENIED("permission denied"),
  INVALID_ARGUMENT("invalid argument"),
  ADDRESS_IN_USE("address already in use"),
  ADDRESS_NOT_AVAILABLE("cannot assign requested address"),
  FAMILY_NOT_SUPPORTED("address family not supported"),
  MESSAGE_TOO_LONG("message too long"),
  NO_BUFFER_SPACE("no buffer space available"),
  TOO_MANY_OPEN_FILES("too many open files"),
  TRY_AGAIN("resource temporarily unavailable"),
  OTHER("");

  private final String fragment;

  SocketError(String fragment) {
    this.fragment = fragment;
  }

  /** Classifies an exception that a socket or a Netty channel has thrown. */
  public static SocketError of(Throwable failure) {
    String text = text(failure);
    for (SocketError error : values()) {
      if (error != OTHER && text.contains(error.fragment)) {
        return error;
      }
    }
    // The message is missing, or the C library has translated it.
    return switch (failure) {
      case SocketTimeoutException _ -> TIMED_OUT;
      case ConnectException _ -> REFUSED;
      case NoRouteToHostException _ -> NO_ROUTE_TO_HOST;
      default -> OTHER;
    };
  }

  /** Returns the error as Go programs print it, for example {@code connection refused}. */
  public static String text(Throwable failure) {
    // Netty wraps the original exception to add the address, which callers print themselves.
    Throwable original = failure.getCause() instanceof IOException cause ? cause : failure;
    String message = String.valueOf(original.getMessage()).toLowerCase(Locale.ROOT);
    return switch (original) {
      case SocketTimeoutException _ -> "i/o timeout";
      case PortUnreachableException _ -> REFUSED.fragment;
      // If IPv6 is disabled, the JDK reports errors of its own instead of the kernel's.
      case UnsupportedAddressTypeException _, UnsupportedOperationException _ ->
          ADDRESS_NOT_AVAILABLE.fragment;
      case Throwable _ when message.contains("protocol family unavailable") ->
          ADDRESS_NOT_AVAILABLE.fragment;
      case Throwable _ when original.getMessage() == null -> original.getClass().getSimpleName();
      // The JDK may append a detail in parentheses, such as "(Host unreachable)".
      default -> message.replaceFirst(" \\(.*\\)$", "");
    };
  }
}
