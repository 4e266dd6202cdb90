package io.kserf.cli.kubectl;

import io.kserf.cli.command.CommandException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pod of an agent.
 *
 * @param namespace of the pod and its SerfCluster
 * @param cluster the SerfCluster's name
 * @param node the node on which it runs, which is also the member's name
 */
public record TargetPod(
    String namespace, String cluster, String name, String node, int rpcPort, boolean ready) {
  private static final String FIELDS =
      Stream.of(
              ".metadata.namespace",
              ".metadata.labels.app\\.kubernetes\\.io/instance",
              ".metadata.name",
              ".spec.nodeName",
              ".spec.containers[0].ports[?(@.name==\"rpc\")].containerPort",
              ".status.containerStatuses[0].ready")
          .map(field -> "{" + field + "}")
          .collect(Collectors.joining("{\"\\t\"}", "{range .items[*]}", "{\"\\n\"}{end}"));

  /**
   * Chooses an agent to connect to, a ready one if there is any.
   *
   * @param cluster a SerfCluster's name; empty if there is only one
   * @param node a node's name; empty for any
   * @throws CommandException if there is none, or several clusters
   */
  public static TargetPod choose(String cluster, String node, Kubectl kubectl) {
    return list(cluster, node, kubectl).getFirst();
  }

  /**
   * All that {@link #choose} could choose, at least one.
   *
   * @throws CommandException as {@link #choose}
   */
  public static List<TargetPod> list(String cluster, String node, Kubectl kubectl) {
    var label = "app.kubernetes.io/name=kserf-agent";
    var selector = cluster.isEmpty() ? label : label + ",app.kubernetes.io/instance=" + cluster;
    List<TargetPod> pods =
        kubectl
            .run("get", "pods", "--selector=" + selector, "--output=jsonpath=" + FIELDS)
            .lines()
            .map(line -> line.split("\t", -1))
            .filter(fields -> fields.length == 6 && !fields[3].isEmpty() && !fields[4].isEmpty())
            .map(TargetPod::of)
            .filter(pod -> node.isEmpty() || pod.node.equals(node))
            .toList();
    List<String> clusters = pods.stream().map(TargetPod::cluster).distinct().sorted().toList();
    if (clusters.size() > 1) {
      throw new CommandException(
          "this namespace has several SerfClusters: " + String.join(", ", clusters),
          "choose one with -serfcluster");
    }
    if (pods.isEmpty()) {
      throw new CommandException(
          "no agent is running in this namespace" + (node.isEmpty() ? "" : " on node " + node),
          "find the cluster with kubectl get serfclusters --all-namespaces, and choose the namespace with -n");
    }
    List<TargetPod> ready = pods.stream().filter(TargetPod::ready).toList();
    return ready.isEmpty() ? pods : ready;
  }

  private static TargetPod of(String[] fields) {
    return new TargetPod(
        fields[0],
        fields[1],
        fields[2],
        fields[3],
        Integer.parseInt(fields[4]),
        fields[5].equals("true"));
  }
}
