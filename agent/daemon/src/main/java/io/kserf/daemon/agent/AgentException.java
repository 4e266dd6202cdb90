package io.kserf.daemon.agent;

import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.Setting;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Path;

/** The agent cannot start. The message names the step and the cause, using Serf's wording. */
public final class AgentException extends RuntimeException {

  private AgentException(String message) {
    super(message);
  }

  /**
   * A file that the configuration names is missing or invalid, or settings contradict each other.
   */
  static AgentException setup(String why) {
    return new AgentException("Failed to setup the Serf agent: " + why);
  }

  /** The member could not be created. */
  static AgentException start(String why) {
    return new AgentException("Failed to start the Serf agent: Error creating Serf: " + why);
  }

  /** No member of the cluster to observe responded. */
  static AgentException spectator(String why) {
    return new AgentException("Failed to observe the cluster: " + why);
  }

  /** The agent cannot answer multicast DNS queries. */
  public static AgentException discovery(String why) {
    return new AgentException("Error starting mDNS listener: " + why);
  }

  /**
   * The agent cannot open a port. The message uses Go's wording for the cause.
   *
   * @param what the service on the port, such as {@code RPC}
   * @param setting the setting that contains the address
   */
  public static AgentException listener(
      String what, Setting<String> setting, Endpoint endpoint, IOException cause) {
    return new AgentException(
        "Error starting %s listener: listen tcp %s: %s"
            .formatted(what, endpoint, reasonOf(cause, setting)));
  }

  /** The agent cannot open a Unix socket. */
  public static AgentException socket(String what, Path socket, String why) {
    return new AgentException(
        "Error starting %s listener: listen unix %s: %s".formatted(what, socket, why));
  }

  /** A TLS certificate or key file cannot be used. */
  public static AgentException tls(String what, String why) {
    return new AgentException("Error starting %s listener: TLS: %s".formatted(what, why));
  }

  private static String reasonOf(IOException cause, Setting<String> setting) {
    if (cause instanceof UnknownHostException) {
      return "no such host (check the name in %s)".formatted(setting);
    }
    return switch (SocketError.of(cause)) {
      case ADDRESS_IN_USE ->
          "bind: address already in use (stop the process that uses the port, or change %s)"
              .formatted(setting);
      case ADDRESS_NOT_AVAILABLE ->
          "bind: cannot assign requested address (set %s to an address of this machine)"
              .formatted(setting);
      case PERMISSION_DENIED ->
          "bind: permission denied (ports below 1024 require root: set %s to a higher port)"
              .formatted(setting);
      default -> String.valueOf(cause.getMessage());
    };
  }
}
