package io.kserf.operator.kube;

import io.fabric8.kubernetes.api.model.ContainerImage;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.rpc.tls.TlsServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Very many nodes with agents, each on its own address of loopback. The objects are as large as in
 * a real cluster, and pods follow the template that the operator made.
 */
public final class ManyNodes implements AutoCloseable {
  private static final int RPC_PORT = 7373;

  /** A concurrent build uses a different value. */
  private static final long LOOPBACK_NETWORK = 1 + ProcessHandle.current().pid() % 250;

  private static final int WRITERS = 8;

  /** Images in the status of each node, which the operator does not need. */
  private static final List<ContainerImage> IMAGES =
      IntStream.range(0, 40)
          .mapToObj(
              i ->
                  new ContainerImage(
                      List.of(
                          "registry.example.org/team/application-%d@sha256:%064x".formatted(i, i),
                          "registry.example.org/team/application-%d:1.2.3".formatted(i)),
                      100_000_000L))
          .toList();

  private final KubernetesClient client;
  private final String namespace;
  private final List<String> names;
  private final int firstAddress;
  private List<FakeAgent> agents = List.of();

  public ManyNodes(KubernetesClient client, String namespace, int size) {
    this(client, namespace, size, 0);
  }

  /**
   * @param firstAddress the index of the first node's {@link #address}
   */
  public ManyNodes(KubernetesClient client, String namespace, int size, int firstAddress) {
    this.firstAddress = firstAddress;
    this.client = client;
    this.namespace = namespace;
    this.names = IntStream.range(0, size).mapToObj("node-%04d"::formatted).toList();
  }

  public List<String> names() {
    return names;
  }

  public List<FakeAgent> agents() {
    return agents;
  }

  public void createNodes() {
    each(i -> client.resource(node(names.get(i), i)).create());
  }

  /** Starts the agents, and creates their pods as a DaemonSet's controller and kubelets would. */
  public void startAgents(PodTemplateSpec template, String token, TlsServer tls) {
    agents =
        IntStream.range(0, names.size())
            .mapToObj(
                i -> FakeAgent.start(names.get(i), token, addressOf(i), RPC_PORT, Optional.of(tls)))
            .toList();
    each(
        i -> {
          var pod = client.resource(pod(names.get(i), template)).inNamespace(namespace).create();
          client.resource(running(pod, addressOf(i))).updateStatus();
        });
  }

  /** Lets all agents report all of them as alive. */
  public void seeEachOther() {
    var members = names.stream().map(FakeAgent::alive).toList();
    agents.forEach(agent -> agent.seesChange(members, members.getFirst()));
  }

  /** Restarts an agent, and reports the first restart of its container as a kubelet would. */
  public void restartAgent(int i) {
    agents.get(i).restarts();
    client
        .pods()
        .inNamespace(namespace)
        .withName("agent-on-" + names.get(i))
        .editStatus(
            pod ->
                new PodBuilder(pod)
                    .editStatus()
                    .addNewContainerStatus()
                    .withName(pod.getSpec().getContainers().getFirst().getName())
                    .withReady(true)
                    .withRestartCount(1)
                    .endContainerStatus()
                    .endStatus()
                    .build());
  }

  /** The address of the node with this index. */
  public String addressOf(int i) {
    return address(firstAddress + i);
  }

  /** The loopback address with this index. */
  public static String address(int i) {
    return "127.%d.%d.%d".formatted(LOOPBACK_NETWORK, i / 250, 1 + i % 250);
  }

  private Node node(String name, int i) {
    return new NodeBuilder()
        .withNewMetadata()
        .withName(name)
        .withLabels(
            Map.of(
                "test",
                namespace,
                "kubernetes.io/os",
                "linux",
                "kubernetes.io/hostname",
                name,
                "topology.kubernetes.io/zone",
                "zone-" + i % 3))
        .endMetadata()
        .withNewStatus()
        .addNewAddress(addressOf(i), "InternalIP")
        .addNewAddress(name, "Hostname")
        .withImages(IMAGES)
        .endStatus()
        .build();
  }

  private static Pod pod(String node, PodTemplateSpec template) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("agent-on-" + node)
        .withLabels(template.getMetadata().getLabels())
        .withAnnotations(template.getMetadata().getAnnotations())
        .endMetadata()
        .withSpec(template.getSpec())
        .editSpec()
        .withNodeName(node)
        .endSpec()
        .build();
  }

  private static Pod running(Pod pod, String address) {
    return new PodBuilder(pod)
        .editOrNewStatus()
        .withPhase("Running")
        .withHostIP(address)
        .addNewHostIP(address)
        .addNewCondition()
        .withType("Ready")
        .withStatus("True")
        .endCondition()
        .endStatus()
        .build();
  }

  private void each(IntConsumer work) {
    try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
      var all =
          IntStream.range(0, names.size())
              .mapToObj(i -> writers.submit(() -> work.accept(i)))
              .collect(Collectors.toList());
      for (var one : all) {
        one.get();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new AssertionError(e.getCause());
    }
  }

  @Override
  public void close() {
    agents.forEach(FakeAgent::close);
  }
}
