package io.kserf.e2e;

import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Network.Ipam;
import io.kserf.binaries.MissingPrerequisite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.k3s.K3sContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * k3s in Docker containers: a server without a kubelet, and one container per node. Nodes can lose
 * power or their link, but the control plane cannot.
 */
final class K3sCluster implements Cluster {
  private static final DockerImageName IMAGE = DockerImageName.parse("rancher/k3s:v1.35.4-k3s1");
  private static final String SERVER = "server";
  private static final String TOKEN = "of-a-test";
  private static final Duration NODE_START = Duration.ofMinutes(3);

  private final DockerClient docker = DockerClientFactory.instance().client();

  /** Docker lets a container keep its address only in a network with a configured subnet. */
  private final Network network =
      Network.builder()
          .createNetworkCmdModifier(
              command ->
                  command.withIpam(
                      new Ipam().withConfig(new Ipam.Config().withSubnet("10.77.0.0/24"))))
          .build();

  private final K3sContainer server =
      new K3sContainer(IMAGE)
          .withNetwork(network)
          .withNetworkAliases(SERVER)
          .withEnv("K3S_TOKEN", TOKEN)
          .withCommand(
              "server",
              "--disable=traefik,metrics-server",
              "--disable-agent",
              // Without a kubelet of its own, the server reaches pods only through the nodes'
              // tunnels.
              "--egress-selector-mode=cluster",
              "--tls-san=localhost",
              "--tls-san=" + SERVER)
          // The default waits for a log line of the agent.
          .waitingFor(
              Wait.forSuccessfulCommand("kubectl get --raw=/readyz")
                  .withStartupTimeout(NODE_START));

  private final Map<String, GenericContainer<?>> nodes = new TreeMap<>();
  private final Map<String, String> addresses = new HashMap<>();
  private final Path kubeconfig;

  private K3sCluster(int count) {
    server.start();
    for (int number = 1; number <= count; number++) {
      var name = "node-" + number;
      var node = agent(name);
      nodes.put(name, node);
      node.start();
      var networks = node.getContainerInfo().getNetworkSettings().getNetworks();
      addresses.put(name, networks.values().iterator().next().getIpAddress());
    }
    nodes.keySet().forEach(this::awaitReady);
    try {
      kubeconfig = Files.createTempFile("kserf-k3s-", ".yaml");
      Files.writeString(kubeconfig, server.getKubeConfigYaml());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A running container does not mean that its kubelet and containerd are ready. */
  private void awaitReady(String node) {
    await(node + " is Ready")
        .atMost(NODE_START)
        .until(
            () ->
                server
                        .execInContainer("kubectl", "wait", "--for=condition=Ready", "node/" + node)
                        .getExitCode()
                    == 0);
  }

  static K3sCluster up(int nodes) {
    if (!DockerClientFactory.instance().isDockerAvailable()) {
      throw MissingPrerequisite.skipOrFail(
          "-De2e=k3s needs a Docker engine, and none answers: start one, or leave -De2e out");
    }
    return new K3sCluster(nodes);
  }

  private GenericContainer<?> agent(String name) {
    return new GenericContainer<>(IMAGE)
        .withNetwork(network)
        .withPrivilegedMode(true)
        .withTmpFs(Map.of("/run", "", "/var/run", ""))
        .withEnv("K3S_TOKEN", TOKEN)
        .withEnv("K3S_URL", "https://" + SERVER + ":6443")
        .withCommand("agent", "--node-name=" + name);
  }

  @Override
  public Path kubeconfig() {
    return kubeconfig;
  }

  @Override
  public List<String> publish() {
    for (var image : List.of("kserf", "kserf-operator")) {
      var archive = MountableFile.forHostPath(Images.archive(image));
      nodes.forEach(
          (name, node) -> {
            node.copyFileToContainer(archive, "/tmp/image.tar");
            ctr(name, "images", "import", "/tmp/image.tar");
          });
    }
    return Images.chart();
  }

  @Override
  public void ctr(String node, String... words) {
    run(node, Stream.concat(Stream.of("ctr"), Stream.of(words)).toArray(String[]::new));
  }

  private void run(String node, String... command) {
    try {
      var result = nodes.get(node).execInContainer(command);
      if (result.getExitCode() != 0) {
        throw new IllegalStateException(String.join(" ", command) + ": " + result.getStderr());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted at " + String.join(" ", command), e);
    }
  }

  /**
   * The link is cut first, because otherwise the kernel would close the connections of the killed
   * processes.
   */
  @Override
  public void cutPower(String node) {
    disconnect(node);
    docker.killContainerCmd(nodes.get(node).getContainerId()).exec();
  }

  @Override
  public void boot(String node) {
    connect(node);
    docker.startContainerCmd(nodes.get(node).getContainerId()).exec();
  }

  @Override
  public Map<String, String> leaders() {
    return Map.of();
  }

  @Override
  public void awaitControlPlane() {
    // Losing a node does not affect the control plane.
  }

  /**
   * The interface is kept, because without it the kernel would permanently delete the node's pod
   * network.
   */
  @Override
  public void unplug(String node) {
    dropPackets(node, "--insert");
  }

  @Override
  public void plug(String node) {
    dropPackets(node, "--delete");
  }

  private void dropPackets(String node, String operation) {
    run(
        node,
        "sh",
        "-ec",
        "iptables -t raw $0 PREROUTING -i eth0 -j DROP; iptables -t mangle $0 POSTROUTING -o eth0 -j DROP",
        operation);
  }

  private void disconnect(String node) {
    docker
        .disconnectFromNetworkCmd()
        .withNetworkId(network.getId())
        .withContainerId(nodes.get(node).getContainerId())
        .exec();
  }

  private void connect(String node) {
    var address = new ContainerNetwork.Ipam().withIpv4Address(addresses.get(node));
    docker
        .connectToNetworkCmd()
        .withNetworkId(network.getId())
        .withContainerId(nodes.get(node).getContainerId())
        .withContainerNetwork(new ContainerNetwork().withIpamConfig(address))
        .exec();
  }

  @Override
  public void close() {
    nodes.values().forEach(GenericContainer::stop);
    server.stop();
    network.close();
  }
}
