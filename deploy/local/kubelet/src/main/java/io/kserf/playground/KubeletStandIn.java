package io.kserf.playground;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;

/** The program: stands in for the kubelets of a few nodes until it is ended by SIGTERM. */
public final class KubeletStandIn {
  private static final System.Logger LOG = System.getLogger(KubeletStandIn.class.getName());
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration RETRY = Duration.ofSeconds(1);

  private KubeletStandIn() {}

  public static void main(String[] args)
      throws IOException, InterruptedException, GeneralSecurityException {
    StandInOptions options;
    try {
      options = StandInOptions.parse(List.of(args));
    } catch (IllegalArgumentException e) {
      System.err.println("kubelet-standin: " + e.getMessage());
      System.err.print(StandInOptions.USAGE);
      System.exit(2);
      return;
    }
    Files.createDirectories(options.state().resolve("logs"));
    Files.createDirectories(options.state().resolve("pids"));
    ContainerProcess.endLeftOvers(options.state().resolve("pids"));
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(options.kubeconfig().toFile()))
            .build();
    var runner = new PodRunner(client, options);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(runner), "stop"));
    for (var node : options.nodes()) {
      Thread.ofVirtual().name("port-" + node.name()).start(new KubeletPort(options, node, runner));
    }
    List<NodeHeartbeat> heartbeats =
        options.nodes().stream()
            .map(node -> new NodeHeartbeat(client, node, () -> !options.isOff(node)))
            .toList();
    for (NodeHeartbeat heartbeat : heartbeats) {
      retryUntilAnswered(heartbeat::register);
    }
    LOG.log(System.Logger.Level.INFO, "{0} nodes are registered", heartbeats.size());
    retryUntilAnswered(runner::restoreAddresses);
    runner.start();
    while (true) {
      Thread.sleep(TICK);
      for (NodeHeartbeat heartbeat : heartbeats) {
        retryUntilAnswered(heartbeat::beat);
      }
    }
  }

  private static void retryUntilAnswered(Runnable call) throws InterruptedException {
    for (boolean logged = false; ; logged = true) {
      try {
        call.run();
        return;
      } catch (KubernetesClientException e) {
        if (!logged) {
          LOG.log(
              System.Logger.Level.WARNING,
              "the API server does not answer, trying on: {0}",
              e.getMessage());
        }
        Thread.sleep(RETRY);
      }
    }
  }

  private static void stop(PodRunner runner) {
    try {
      runner.stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
