package io.kserf.cli.kubectl;

import io.kserf.cli.command.CommandException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pod of an agent.
 *
 * @param namespace the namespace of the pod and its SerfCluster
 * @param cluster the SerfCluster's name
 * @param node the name of the pod's node, which is also the member's name
 */
public record TargetPod(
    String namespace, String cluster, String name, String node, int rpcPort, boolean ready) {
  private static final String FIELDS =
      Stream.of(
              ".metadata.namespace",
              ".metadata.labels.app\\.kubernetes\\.io/instance",
              ".metadata.name",
              ".spec.nodeName",
              ".spec.containers[0].args",
              ".status.containerStatuses[0].ready")
          .map(field -> "{" + field + "}")
          .collect(Collectors.joining("{\"\\t\"}", "{range .items[*]}", "{\"\\n\"}{end}"));

  /** Finds the RPC port in the JSON list of the agent's arguments. Its pod declares no ports. */
  private static final Pattern RPC_PORT = Pattern.compile("\"-rpc-addr\",\"[^\"]*:(\\d+)\"");

  /**
   * Chooses an agent to connect to, preferring one that is ready.
   *
   * @param cluster the SerfCluster's name, or empty if the namespace has only one
   * @param node the node's name, or empty for any node
   * @throws CommandException if no agent matches, or agents of several clusters do
   */
  public static TargetPod choose(String cluster, String node, Kubectl kubectl) {
    return list(cluster, node, kubectl).getFirst();
  }

  /**
   * Returns all candidates of {@link #choose}, and fails in the same cases. The list is never
   * empty.
   */
  public static List<TargetPod> list(String cluster, String node, Kubectl kubectl) {
    var label = "app.kubernetes.io/name=kserf-agent";
    var selector = cluster.isEmpty() ? label : label + ",app.kubernetes.io/instance=" + cluster;
    List<TargetPod> pods =
        kubectl
            .run("get", "pods", "--selector=" + selector, "--output=jsonpath=" + FIELDS)
            .lines()
            .map(line -> line.split("\t", -1))
            .filter(fields -> fields.length == 6 && !fields[3].isEmpty())
            .flatMap(TargetPod::of)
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

  private static Stream<TargetPod> of(String[] fields) {
    return RPC_PORT
        .matcher(fields[4])
        .results()
        .map(
            port ->
                new TargetPod(
                    fields[0],
                    fields[1],
                    fields[2],
                    fields[3],
                    Integer.parseInt(port.group(1)),
                    fields[5].equals("true")));
  }
}
