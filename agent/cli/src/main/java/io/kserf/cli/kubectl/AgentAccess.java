package io.kserf.cli.kubectl;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A forwarded port to one agent, and the client credentials for it. The certificates are kept in
 * temporary files until this object is closed.
 */
public final class AgentAccess implements AutoCloseable {
  private static final String SECRET_OUTPUT =
      "--output=go-template={{range $key, $value := .data}}{{$key}} {{$value}}\n{{end}}";
  private static final List<String> FILES = List.of("ca.crt", "tls.crt", "tls.key");

  private final Path directory;
  private final Thread cleanupHook = new Thread(this::deleteFiles);
  private final String serverName;
  private final String token;
  private final PortForward portForward;

  private AgentAccess(Map<String, byte[]> secret, PortForward portForward) {
    this.portForward = portForward;
    this.token = text(secret, "token");
    try {
      // The JDK makes temporary directories accessible only to their owner.
      directory = Files.createTempDirectory("kserf-");
      Runtime.getRuntime().addShutdownHook(cleanupHook);
      for (String file : FILES) {
        Files.write(directory.resolve(file), secret.getOrDefault(file, new byte[0]));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to the temporary directory", e);
    }
    this.serverName = text(secret, "server-name");
  }

  private static String text(Map<String, byte[]> secret, String key) {
    return new String(secret.getOrDefault(key, new byte[0]), StandardCharsets.UTF_8);
  }

  /**
   * @throws CommandException if the user lacks a permission, or the agent cannot be reached
   */
  public static AgentAccess to(TargetPod agent, Kubectl kubectl) {
    String data = kubectl.run("get", "secret", agent.cluster() + "-client", SECRET_OUTPUT);
    Map<String, byte[]> secret = new HashMap<>();
    for (String line : data.lines().toList()) {
      String[] entry = line.split(" ", 2);
      secret.put(entry[0], Base64.getDecoder().decode(entry[1]));
    }
    return new AgentAccess(secret, PortForward.to(agent, kubectl));
  }

  /** Returns a console whose environment makes commands connect to this agent. */
  public CommandConsole console(CommandConsole base) {
    Map<String, String> all = new HashMap<>(base.environment());
    all.put("SERF_RPC_ADDR", portForward.address());
    all.put("SERF_RPC_AUTH", token);
    all.put("SERF_RPC_TLS_CA", directory.resolve("ca.crt").toString());
    all.put("SERF_RPC_TLS_CERT", directory.resolve("tls.crt").toString());
    all.put("SERF_RPC_TLS_KEY", directory.resolve("tls.key").toString());
    all.put("SERF_RPC_TLS_SERVER_NAME", serverName);
    // The connection passes through the API server and a kubelet, and either may be busy.
    all.put(AgentFlags.CONNECT_TIMEOUT_VARIABLE, "30");
    return base.withEnvironment(all);
  }

  /** Returns the RPC token, which must never be printed. */
  public String token() {
    return token;
  }

  @Override
  public void close() {
    portForward.close();
    deleteFiles();
    try {
      Runtime.getRuntime().removeShutdownHook(cleanupHook);
    } catch (IllegalStateException e) {
      // The JVM is already shutting down.
    }
  }

  private void deleteFiles() {
    try {
      for (String file : FILES) {
        Files.deleteIfExists(directory.resolve(file));
      }
      Files.deleteIfExists(directory);
    } catch (IOException e) {
      // Only this user can read any remaining files.
    }
  }
}
