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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The main class. It stands in for the kubelets of a few nodes until it receives SIGTERM. */
public final class KubeletStandIn {
  private static final Logger LOG = LoggerFactory.getLogger(KubeletStandIn.class.getName());
  private static final Duration TICK = Duration.ofSeconds(1);

  private KubeletStandIn() {}

  public static void main(String[] args)
      throws IOException, InterruptedException, GeneralSecurityException {
    var options = StandInOptions.parse(args);
    Files.createDirectories(options.state().resolve("logs"));
    Files.createDirectories(options.state().resolve("pids"));
    ContainerProcess.endLeftOvers(options.state().resolve("pids"));
    var config = Config.fromKubeconfig(options.kubeconfig().toFile());
    KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build();
    var runner = new PodRunner(client, options);
    Runtime.getRuntime().addShutdownHook(new Thread(runner::stop, "stop"));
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
    LOG.info("{} nodes are registered", heartbeats.size());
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
          LOG.warn("the API server does not answer, retrying: {}", e.getMessage());
        }
        Thread.sleep(TICK);
      }
    }
  }
}
