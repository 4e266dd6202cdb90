package io.kserf.cli.kubectl;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.CommandConsole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Access to one agent: its address and the client's credentials, as environment variables for
 * commands.
 */
public final class AgentAccess implements AutoCloseable {
  private static final String SECRET_TEMPLATE =
      "{{range $key, $value := .data}}{{$key}} {{$value}}\n{{end}}";
  private static final List<String> FILES = List.of("ca.crt", "tls.crt", "tls.key");

  private final Path folder;
  private final Thread cleanupHook = new Thread(this::deleteFiles);
  private final Map<String, String> environment;
  private final String token;
  private final PortForward portForward;

  private AgentAccess(Map<String, byte[]> secret, PortForward portForward) {
    this.portForward = portForward;
    this.token = text(secret, "token");
    try {
      // With rights for its owner only, as the JDK makes all temporary folders.
      folder = Files.createTempDirectory("kserf-");
      Runtime.getRuntime().addShutdownHook(cleanupHook);
      for (String file : FILES) {
        Files.write(folder.resolve(file), secret.getOrDefault(file, new byte[0]));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to the folder for temporary files", e);
    }
    environment =
        Map.of(
            "SERF_RPC_ADDR",
            portForward.address(),
            "SERF_RPC_AUTH",
            token,
            "SERF_RPC_TLS_CA",
            folder.resolve("ca.crt").toString(),
            "SERF_RPC_TLS_CERT",
            folder.resolve("tls.crt").toString(),
            "SERF_RPC_TLS_KEY",
            folder.resolve("tls.key").toString(),
            "SERF_RPC_TLS_SERVER_NAME",
            text(secret, "server-name"));
  }

  private static String text(Map<String, byte[]> secret, String key) {
    return new String(secret.getOrDefault(key, new byte[0]), StandardCharsets.UTF_8);
  }

  /**
   * @throws KubectlException if the user has no permission, or the agent cannot be reached
   */
  public static AgentAccess to(TargetPod agent, Kubectl kubectl) {
    Map<String, byte[]> secret =
        kubectl
            .run(
                "get",
                "secret",
                agent.cluster() + "-client",
                "--output=go-template=" + SECRET_TEMPLATE)
            .lines()
            .map(line -> line.split(" ", 2))
            .collect(
                Collectors.toMap(pair -> pair[0], pair -> Base64.getDecoder().decode(pair[1])));
    return new AgentAccess(secret, PortForward.to(agent, kubectl));
  }

  /** Returns a console whose environment makes commands connect to this agent. */
  public CommandConsole console(CommandConsole base) {
    Map<String, String> all = new HashMap<>(base.environment());
    all.putAll(environment);
    // The connection passes through the API server and a kubelet, and either may be busy.
    all.put(AgentFlags.CONNECT_TIMEOUT_VARIABLE, "30");
    return base.withEnvironment(all);
  }

  /** A secret, which is never printed. */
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
      // The hook runs already.
    }
  }

  private void deleteFiles() {
    try {
      for (String file : FILES) {
        Files.deleteIfExists(folder.resolve(file));
      }
      Files.deleteIfExists(folder);
    } catch (IOException e) {
      // Only this user can read the files that remain.
    }
  }
}
