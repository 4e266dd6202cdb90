package io.kserf.operator;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kserf.api.v1alpha1.Condition;
import io.kserf.api.v1alpha1.HasConditions;
import io.kserf.api.v1alpha1.SerfCluster;
import io.kserf.api.v1alpha1.SerfClusterStatus;
import io.kserf.api.v1alpha1.SerfEvent;
import io.kserf.api.v1alpha1.SerfEventStatus;
import io.kserf.api.v1alpha1.SerfHandler;
import io.kserf.api.v1alpha1.SerfHandlerStatus;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.api.v1alpha1.SerfQuery;
import io.kserf.api.v1alpha1.SerfQueryStatus;
import io.kserf.api.v1alpha1.SerfService;
import io.kserf.api.v1alpha1.SerfServiceStatus;
import io.kserf.operator.agentclient.FakeAgent;
import io.kserf.operator.agentclient.FakeKeys;
import io.kserf.operator.encryption.KeyringSecret;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.FakeNodes;
import io.kserf.operator.kube.ManyNodes;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** One test's namespace, with a SerfCluster called fleet and its nodes. */
final class ClusterFixture implements AutoCloseable {
  /** Enough for a busy machine. */
  private static final Duration SOON = Duration.ofSeconds(90);

  final ApiServer api;
  final KubernetesClient client;
  final String namespace;
  final FakeNodes fakeNodes;

  ClusterFixture(ApiServer api, String namespace) {
    this.api = api;
    this.client = api.client();
    this.namespace = namespace;
    this.fakeNodes = new FakeNodes(client, namespace, "fleet");
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .serverSideApply();
  }

  /** Creates the SerfCluster, with these fields in its spec and a selector for the nodes. */
  void cluster(String more) {
    apply(
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfCluster
        metadata: {name: fleet, namespace: %s}
        spec:
          nodes: {selector: %s}
          %s
        """
            .formatted(namespace, fakeNodes.selector(), more));
  }

  void event(String name, String more) {
    create("SerfEvent", name, "name: deploy, payload: v1" + more);
  }

  void query(String name, String more) {
    create("SerfQuery", name, "name: load" + more);
  }

  /**
   * Creates a SerfHealingPolicy, which is in no namespace; see {@link #policyName}. Unless the spec
   * says otherwise, it is in mode Enforce and selects this test's nodes.
   */
  void policy(String name, String spec) {
    apply(
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfHealingPolicy
        metadata: {name: %s}
        spec: {clusterRef: {name: fleet, namespace: %s}, %s%s%s}
        """
            .formatted(
                policyName(name),
                namespace,
                spec.contains("mode: Observe") ? "" : "mode: Enforce, ",
                spec.contains("nodeSelector:")
                    ? ""
                    : "nodeSelector: %s, ".formatted(fakeNodes.selector()),
                spec));
  }

  /**
   * The full name of a policy: policies have no namespace, and other tests use the same API server.
   */
  String policyName(String name) {
    return namespace + "-" + name;
  }

  Resource<SerfHealingPolicy> healingPolicy(String name) {
    return client.resources(SerfHealingPolicy.class).withName(policyName(name));
  }

  /** Creates an object that refers to the SerfCluster. */
  void create(String kind, String name, String spec) {
    create(kind, name, "{name: fleet}", spec);
  }

  void create(String kind, String name, String clusterRef, String spec) {
    apply(
        """
        apiVersion: kserf.io/v1alpha1
        kind: %s
        metadata: {name: %s, namespace: %s}
        spec: {clusterRef: %s, %s}
        """
            .formatted(kind, name, namespace, clusterRef, spec));
  }

  /**
   * Like kubectl apply --server-side, which takes longer to start than most of the tests' other
   * steps.
   */
  void apply(String manifest) {
    client
        .resource(
            client
                .getKubernetesSerialization()
                .unmarshal(manifest, GenericKubernetesResource.class))
        .fieldManager("test-user")
        .forceConflicts()
        .serverSideApply();
  }

  SerfCluster cluster() {
    return client.resources(SerfCluster.class).inNamespace(namespace).withName("fleet").get();
  }

  SerfClusterStatus status() {
    var status = cluster().getStatus();
    return status == null ? SerfClusterStatus.empty() : status;
  }

  SerfEventStatus eventStatus(String name) {
    var event = client.resources(SerfEvent.class).inNamespace(namespace).withName(name).get();
    return event == null || event.getStatus() == null ? SerfEventStatus.empty() : event.getStatus();
  }

  SerfQueryStatus queryStatus(String name) {
    var query = client.resources(SerfQuery.class).inNamespace(namespace).withName(name).get();
    return query == null || query.getStatus() == null ? SerfQueryStatus.empty() : query.getStatus();
  }

  private SerfServiceStatus serviceStatus(String name) {
    var service = client.resources(SerfService.class).inNamespace(namespace).withName(name).get();
    return service == null || service.getStatus() == null
        ? SerfServiceStatus.empty()
        : service.getStatus();
  }

  SerfClusterStatus awaitStatus(Duration atMost, Predicate<SerfClusterStatus> wanted) {
    return await().atMost(atMost).until(this::status, wanted);
  }

  SerfEventStatus awaitEvent(String name, Predicate<SerfEventStatus> wanted) {
    return await().atMost(SOON).until(() -> eventStatus(name), wanted);
  }

  SerfQueryStatus awaitQuery(String name, Predicate<SerfQueryStatus> wanted) {
    return await().atMost(SOON).until(() -> queryStatus(name), wanted);
  }

  SerfServiceStatus awaitService(String name, Predicate<SerfServiceStatus> wanted) {
    return await().atMost(SOON).until(() -> serviceStatus(name), wanted);
  }

  SerfHandlerStatus awaitHandler(String name, Predicate<SerfHandlerStatus> wanted) {
    var handler = client.resources(SerfHandler.class).inNamespace(namespace).withName(name);
    return await().atMost(SOON).until(() -> handler.get().getStatus(), wanted);
  }

  /** The reason of the condition Ready; empty if there is none yet. */
  static String reason(HasConditions status) {
    return status.condition("Ready").map(Condition::reason).orElse("");
  }

  static String message(HasConditions status) {
    return status.condition("Ready").orElseThrow().message();
  }

  /** Creates a cluster with one node, whose agent sees only itself. */
  FakeAgent clusterOfOne() {
    var node = fakeNodes.node("a");
    cluster("");
    var agent = fakeNodes.agent(node);
    agent.sees(FakeAgent.alive(node));
    awaitStatus(SOON, status -> has(status, 1, 0));
    return agent;
  }

  /** Starts their agents, which hold the cluster's key. */
  void startAgents(ManyNodes nodes) {
    fakeNodes.start(nodes);
    var keyring = KeyringSecret.keyring(secret("fleet-keyring")).orElseThrow();
    var keys = new FakeKeys();
    for (var agent : nodes.agents()) {
      keys.start(agent.agent().name(), keyring.keys());
      agent.usesKeyrings(keys);
    }
  }

  Pod pod(String node) {
    return client.pods().inNamespace(namespace).list().getItems().stream()
        .filter(pod -> node.equals(pod.getSpec().getNodeName()))
        .findFirst()
        .orElseThrow();
  }

  Secret secret(String name) {
    return client.secrets().inNamespace(namespace).withName(name).get();
  }

  /** The resources that users without access to Secrets can often read, in YAML. */
  String allButSecrets() {
    return api.kubectl(
        "get",
        "serfclusters,serfmemberslices,events,daemonsets,configmaps,pods",
        "-n",
        namespace,
        "-o",
        "yaml");
  }

  /** The value at a JSONPath of an object; empty if the object does not exist. */
  String find(String object, String path) {
    return api.tryKubectl(
            "get", object, "-n", namespace, "--ignore-not-found", "-o", "jsonpath=" + path)
        .orElse("");
  }

  /** Notes of the Kubernetes Events with this reason. */
  List<String> eventNotes(String reason) {
    return client.events().v1().events().inNamespace(namespace).list().getItems().stream()
        .filter(event -> reason.equals(event.getReason()))
        .map(event -> event.getNote())
        .toList();
  }

  static boolean has(SerfClusterStatus status, int alive, int failed) {
    return status.members() != null
        && status.members().alive() == alive
        && status.members().failed() == failed;
  }

  @Override
  public void close() {
    client.resources(SerfEvent.class).inNamespace(namespace).delete();
    client.resources(SerfQuery.class).inNamespace(namespace).delete();
    client.resources(SerfHandler.class).inNamespace(namespace).delete();
    client.resources(SerfService.class).inNamespace(namespace).delete();
    client.resources(SerfCluster.class).inNamespace(namespace).delete();
    fakeNodes.close();
  }
}
