package io.kserf.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.binaries.MissingPrerequisite;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The cluster on which Kserf is installed: {@code -De2e=namespaces}, {@code k3s} or {@code
 * kubeconfig}. A test is skipped if the cluster lacks a capability that it needs.
 */
interface Cluster extends AutoCloseable {
  /** Starts the cluster that {@code -De2e} names. Skips the calling test if that is impossible. */
  static Cluster start(int nodes) {
    var kind = System.getProperty("e2e");
    return switch (kind) {
      case "namespaces" -> NamespaceCluster.up(nodes);
      case "k3s" -> K3sCluster.up(nodes);
      case "kubeconfig" -> new GivenCluster();
      default ->
          throw new IllegalArgumentException(
              "-De2e=%s: it is namespaces, k3s or kubeconfig".formatted(kind));
    };
  }

  /** The kubeconfig of an administrator. */
  Path kubeconfig();

  /** Values for the Helm chart on this cluster. */
  default Map<String, Object> values() {
    return Map.of();
  }

  /**
   * Makes Kserf's images and chart available to the nodes.
   *
   * @return the arguments that follow {@code helm install kserf}
   */
  List<String> publish();

  /** The address of the registry from which the nodes pull all images. */
  default String registry() {
    throw cannot("it has no registry of its own");
  }

  /** Runs containerd's client on a node. */
  default void ctr(String node, String... words) {
    throw cannot("its nodes' containerd is out of reach");
  }

  /** Runs a command of {@code testing/e2e/cluster}. */
  default void command(String... words) {
    throw cannot("its machines are out of reach");
  }

  /** Runs {@code testing/e2e/database}, and returns when the database is ready. */
  default void startDatabase(String firstNode, String secondNode) {
    throw cannot("it has no disks for tests");
  }

  /** Runs {@code testing/e2e/store}, and returns when the servers are ready. */
  default void startStore() {
    throw cannot("its nodes' containerd is out of reach");
  }

  default void cutPower(String node) {
    throw cannot("its nodes keep their power");
  }

  default void boot(String node) {
    throw cannot("its nodes keep their power");
  }

  /**
   * The leader nodes of etcd, kube-controller-manager and kube-scheduler, keyed by component. Empty
   * if the control plane does not run on the nodes.
   */
  default Map<String, String> leaders() {
    throw cannot("its control plane is out of reach");
  }

  /** Makes a node the leader of all three. Returns when the control plane is healthy again. */
  default void moveLeadersTo(String node) {
    throw cannot("its control plane is out of reach");
  }

  /** Returns when the control plane is healthy on all nodes that have power. */
  default void awaitControlPlane() {
    throw cannot("its control plane is out of reach");
  }

  /** The client's address of each connection to a node's API server. */
  default List<String> apiServerClients(String node) {
    throw cannot("its control plane is out of reach");
  }

  default void unplug(String node) {
    throw cannot("its nodes keep their network");
  }

  default void plug(String node) {
    throw cannot("its nodes keep their network");
  }

  /**
   * Makes a node's firewall drop exactly these incoming packets.
   *
   * @param packets matches in {@code nft} syntax; with none, the firewall accepts everything
   */
  default void drop(String node, String... packets) {
    throw cannot("its nodes' firewalls are out of reach");
  }

  /** Restarts a node's kubelet with another {@code syncFrequency}, such as {@code 1m}. */
  default void setSyncFrequency(String node, String time) {
    throw cannot("its kubelets' settings are out of reach");
  }

  /** Makes a node give this address, which must be free, to its next pod. */
  default void setNextPodAddress(String node, String address) {
    throw cannot("its pod network is out of reach");
  }

  /** Returns the directory with the files of a disk of the driver {@code kserf.test/disk}. */
  default Path disk(String name) {
    throw cannot("it has no disks for tests");
  }

  /** Whether programs can be started outside the cluster. */
  default boolean hasOutside() {
    return false;
  }

  /**
   * Starts a program on the nodes' network, but outside every node.
   *
   * @param log receives the program's output
   */
  default Process startOutside(Path log, List<String> command) {
    throw cannot("its network is out of reach");
  }

  /** Starts a program in a node's network, where kube-proxy routes it to Services. */
  default Process startOn(String node, Path log, List<String> command) {
    throw cannot("its network is out of reach");
  }

  /** The path of {@code testing/e2e/helper}, for use with {@link #startOn}. */
  default Path helper() {
    throw cannot("its network is out of reach");
  }

  /** Starts a program in the network of a pod. */
  default Process startIn(Pod pod, Path log, List<String> command) {
    throw cannot("its network is out of reach");
  }

  /** The address of a program that {@link #startOutside} has started. */
  default String outside() {
    throw cannot("its network is out of reach");
  }

  /** Adds a site with two machines, whose link to the nodes is slow and lossy. */
  default void addSite() {
    throw cannot("its network is out of reach");
  }

  /** Starts a program at that site, like {@link #startOutside}. */
  default Process startInSite(Path log, List<String> command) {
    throw cannot("its network is out of reach");
  }

  /** Cuts or restores the site's link. */
  default void cutSite(boolean isCut) {
    throw cannot("its network is out of reach");
  }

  @Override
  void close();

  private static AssertionError cannot(String why) {
    return MissingPrerequisite.skip("not on this cluster: " + why + "; -De2e=namespaces can do it");
  }
}
