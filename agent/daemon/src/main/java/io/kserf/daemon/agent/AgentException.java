package io.kserf.daemon.agent;

import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.Setting;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Path;

/** The agent cannot start. The message says at which step and why, in Serf's words. */
public final class AgentException extends RuntimeException {
  private static final long serialVersionUID = 1L;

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

  /** No member of the cluster answers that should be followed. */
  static AgentException spectator(String why) {
    return new AgentException("Failed to look into the cluster: " + why);
  }

  /** The operating system's log cannot be written to. */
  public static AgentException syslog(String why) {
    return new AgentException("Syslog setup failed: " + why);
  }

  /** The agent cannot answer multicast DNS queries. */
  public static AgentException discovery(String why) {
    return new AgentException("Error starting mDNS listener: " + why);
  }

  /**
   * The agent cannot open a port. The message gives the cause in Go's words.
   *
   * @param what what the port serves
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

  /** A file for TLS on one of the agent's ports cannot be used. */
  public static AgentException tls(String what, String why) {
    return new AgentException("Error starting %s listener: TLS: %s".formatted(what, why));
  }

  private static String reasonOf(IOException cause, Setting<String> setting) {
    if (cause instanceof UnknownHostException) {
      return "no such host (is the name in " + setting + " right?)";
    }
    return switch (SocketError.of(cause)) {
      case ADDRESS_IN_USE ->
          "bind: address already in use (another process has it: stop that one, or give "
              + setting
              + " another port)";
      case ADDRESS_NOT_AVAILABLE ->
          "bind: cannot assign requested address (it is not an address of this machine: give "
              + setting
              + " one that is)";
      case PERMISSION_DENIED ->
          "bind: permission denied (ports below 1024 are for root: give "
              + setting
              + " a higher one)";
      default -> String.valueOf(cause.getMessage());
    };
  }
}
