package io.kserf.operator.kube;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.rpc.tls.TlsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Nodes of one test and their agents: Node objects that only this test's SerfCluster selects, pods
 * as a DaemonSet's controller and kubelets would make them, and behind each pod a fake agent.
 */
public final class FakeNodes implements AutoCloseable {
  /** An operator in a process of its own takes a while to start on a busy machine. */
  private static final Duration OPERATOR_STARTS = Duration.ofMinutes(4);

  private static final List<String> LOCAL = List.of("127.0.0.1");

  private final KubernetesClient client;
  private final String namespace;
  private final String cluster;
  private final List<FakeAgent> agents = new ArrayList<>();
  private final Map<FakeAgent, Mount> mounts = new HashMap<>();
  private final Map<String, List<String>> addresses = new LinkedHashMap<>(); // by node

  public FakeNodes(KubernetesClient client, String namespace, String cluster) {
    this.client = client;
    this.namespace = namespace;
    this.cluster = cluster;
  }

  /** The selector of a SerfCluster for these nodes, in YAML. */
  public String selector() {
    return "{matchLabels: {test: %s}}".formatted(namespace);
  }

  public String node(String name) {
    return node(name, "z1");
  }

  public String node(String name, String zone) {
    return node(name, zone, LOCAL);
  }

  /**
   * @param ips addresses of loopback; the agent uses the first
   */
  public String node(String name, String zone, List<String> ips) {
    var full = namespace + "-" + name;
    client
        .resource(
            new NodeBuilder()
                .withNewMetadata()
                .withName(full)
                .withLabels(
                    Map.of(
                        "test",
                        namespace,
                        "kubernetes.io/os",
                        "linux",
                        "zone",
                        zone,
                        "topology.kubernetes.io/zone",
                        zone))
                .endMetadata()
                .withNewStatus()
                .withAddresses(ips.stream().map(ip -> new NodeAddress(ip, "InternalIP")).toList())
                .endStatus()
                .build())
        .create();
    addresses.put(full, ips);
    return full;
  }

  /** Starts an agent on a node, with the token and the certificate that the operator made. */
  public FakeAgent agent(String node) {
    return agent(node, FakeAgent.alive(node));
  }

  /**
   * As above.
   *
   * @param seen the members that it sees when the operator connects to it
   */
  public FakeAgent agent(String node, RpcMember... seen) {
    var secret = secret(cluster + "-rpc");
    // The DaemonSet is created last: the API server accepts no pod before its ServiceAccount
    // exists.
    await("DaemonSet").atMost(OPERATOR_STARTS).until(() -> daemonSet().get() != null);
    var mounted = new Mount(secret);
    var ips = addresses.getOrDefault(node, LOCAL); // Another FakeNodes may have created the node.
    var agent = FakeAgent.start(node, token(secret), ips.getFirst(), 0, Optional.of(mounted.tls()));
    agent.sees(seen);
    agents.add(agent);
    mounts.put(agent, mounted);
    var pod = client.resource(pod(node, agent)).inNamespace(namespace).create();
    client
        .resource(
            new PodBuilder(pod)
                .editOrNewStatus()
                .withPhase("Running")
                .withHostIP(ips.getFirst())
                .withHostIPs(ips.stream().map(HostIP::new).toList())
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build())
        .updateStatus();
    return agent;
  }

  /** Starts the agents of very many nodes, once the operator has created what they need. */
  public void start(ManyNodes manyNodes) {
    var secret = secret(cluster + "-rpc");
    await("DaemonSet").atMost(OPERATOR_STARTS).until(() -> daemonSet().get() != null);
    manyNodes.startAgents(
        daemonSet().get().getSpec().getTemplate(), token(secret), new Mount(secret).tls());
  }

  /** Marks the current DaemonSet as seen by its controller. */
  public void controllerHasSeenTheDaemonSet() {
    Edits.retryOnConflict(() -> daemonSet().editStatus(FakeNodes::seen));
  }

  private static DaemonSet seen(DaemonSet set) {
    return new DaemonSetBuilder(set)
        .editOrNewStatus()
        .withObservedGeneration(set.getMetadata().getGeneration())
        .withCurrentNumberScheduled(0)
        .withDesiredNumberScheduled(0)
        .withNumberMisscheduled(0)
        .withNumberReady(0)
        .endStatus()
        .build();
  }

  /** The nodes whose pod was deleted, and whose agent runs until {@link #end}. */
  public List<String> dying() {
    return client.pods().inNamespace(namespace).list().getItems().stream()
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() != null)
        .map(pod -> pod.getSpec().getNodeName())
        .sorted()
        .toList();
  }

  /** Terminates a pod that is being deleted, as its kubelet would. */
  public void end(FakeAgent agent) {
    agent.close();
    client
        .pods()
        .inNamespace(namespace)
        .withName(podOn(agent.agent().name()))
        .withGracePeriod(0)
        .delete();
  }

  private Resource<DaemonSet> daemonSet() {
    return client.apps().daemonSets().inNamespace(namespace).withName(cluster + "-agent");
  }

  private String podOn(String node) {
    return cluster + "-on-" + node;
  }

  /** Waits until the operator has created it. */
  private Map<String, String> secret(String name) {
    await("Secret " + name)
        .atMost(OPERATOR_STARTS)
        .until(() -> client.secrets().inNamespace(namespace).withName(name).get() != null);
    return client.secrets().inNamespace(namespace).withName(name).get().getData();
  }

  /**
   * Writes the Secret's current data to an agent's mounted files, as its kubelet does within a
   * minute or two.
   */
  public void updateMount(FakeAgent agent) {
    mounts.get(agent).write(secret(cluster + "-rpc"));
  }

  /** A pod's volume with the files of a Secret. */
  private static final class Mount {
    private static final List<String> NAMES = List.of("tls.crt", "tls.key", "ca.crt");
    private final Path folder;

    Mount(Map<String, String> secret) {
      try {
        folder = Files.createTempDirectory("kserf-agent");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      write(secret);
    }

    void write(Map<String, String> secret) {
      try {
        for (var name : NAMES) {
          Files.write(folder.resolve(name), Base64.getDecoder().decode(secret.get(name)));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void close() {
      NAMES.forEach(name -> folder.resolve(name).toFile().delete());
      folder.toFile().delete();
    }

    TlsServer tls() {
      var server =
          new ServerTls(
              folder.resolve("tls.crt"),
              folder.resolve("tls.key"),
              Optional.of(folder.resolve("ca.crt")));
      return TlsServer.load(server, warning -> {});
    }
  }

  private String token(Map<String, String> secret) {
    var file =
        new String(Base64.getDecoder().decode(secret.get("rpc.json")), StandardCharsets.UTF_8);
    return client
        .getKubernetesSerialization()
        .unmarshal(file, JsonNode.class)
        .path("rpc_auth")
        .asText();
  }

  private Pod pod(String node, FakeAgent agent) {
    var template = daemonSet().get().getSpec().getTemplate();
    return new PodBuilder()
        .withNewMetadata()
        .withName(podOn(node))
        .withAnnotations(template.getMetadata().getAnnotations())
        .withLabels(
            Map.of(
                "app.kubernetes.io/name",
                "kserf-agent",
                "app.kubernetes.io/instance",
                cluster,
                "app.kubernetes.io/managed-by",
                "kserf-operator"))
        .endMetadata()
        .withNewSpec()
        .withNodeName(node)
        .withServiceAccountName(cluster + "-agent")
        .addNewContainer()
        .withName("agent")
        .withImage("example.org/agent:1.2.3")
        .withArgs("agent", "-rpc-addr", agent.address(), "-rpc-tls-cert", "/etc/kserf/rpc/tls.crt")
        .addToArgs("-bind", bindAddress(template.getSpec().getContainers().getFirst().getArgs()))
        .endContainer()
        .endSpec()
        .build();
  }

  private static String bindAddress(List<String> arguments) {
    return arguments.get(arguments.indexOf("-bind") + 1);
  }

  @Override
  public void close() {
    agents.forEach(FakeAgent::close);
    mounts.values().forEach(Mount::close);
    addresses.keySet().forEach(node -> client.nodes().withName(node).delete());
  }
}
