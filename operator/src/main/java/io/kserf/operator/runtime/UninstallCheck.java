package io.kserf.operator.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The chart's pre-delete hook. It refuses to uninstall the operator while resources exist that the
 * operator manages, because their agents would keep running and their changes to nodes would never
 * be undone. It only reads.
 */
final class UninstallCheck {
  private final KubernetesClient client;
  private final Set<String> namespaces;

  /**
   * @param namespaces the namespaces that the operator manages; empty for all
   */
  UninstallCheck(KubernetesClient client, Set<String> namespaces) {
    this.client = client;
    this.namespaces = namespaces;
  }

  /**
   * Prints the result, and returns the exit code.
   *
   * @param rollbackCommand restores the release, which Helm cannot upgrade after a failed hook
   */
  int run(String rollbackCommand, Consumer<String> out) {
    try {
      var commands = deleteCommands();
      if (commands.isEmpty()) {
        out.accept("The operator manages no resources, so it can be uninstalled.");
        return 0;
      }
      out.accept(
          """
          Kserf was not uninstalled, because its agents and its changes to nodes would be left behind.
          Run these commands in this order, and then run helm uninstall again:
          """);
      commands.forEach(command -> out.accept("  " + command));
    } catch (KubernetesClientException e) {
      out.accept("Kserf was not uninstalled, because the check failed: " + ApiServerErrors.of(e));
    }
    out.accept("\nTo skip this check, add --no-hooks. To keep Kserf, run: " + rollbackCommand);
    return 1;
  }

  /** The commands name each resource, because other releases may manage the remaining ones. */
  private List<String> deleteCommands() {
    var commands = new ArrayList<String>();
    var policies =
        list(client.resources(SerfHealingPolicy.class))
            .filter(policy -> manages(policy.getSpec().clusterRef().namespace()));
    addCommand(commands, "serfhealingpolicies", policies);
    var healings =
        list(client.resources(SerfHealing.class))
            .filter(healing -> manages(healing.getSpec().clusterRef().namespace()));
    // Garbage collection may delete the healings of a policy first.
    addCommand(commands, "--ignore-not-found serfhealings", healings);
    var fences =
        list(client.resources(SerfFence.class))
            .filter(fence -> manages(fence.getSpec().clusterRef().namespace()));
    addCommand(commands, "--ignore-not-found serffences", fences);
    var all = client.resources(SerfCluster.class);
    var clusters =
        namespaces.isEmpty()
            ? list(all.inAnyNamespace())
            : namespaces.stream()
                .sorted()
                .filter(this::exists)
                .flatMap(namespace -> list(all.inNamespace(namespace)));
    clusters.forEach(
        cluster ->
            addCommand(
                commands,
                "--namespace %s serfclusters".formatted(cluster.getMetadata().getNamespace()),
                Stream.of(cluster)));
    return commands;
  }

  /** The operator's Role is deleted with its namespace, so a list would be forbidden there. */
  private boolean exists(String namespace) {
    return client.namespaces().withName(namespace).get() != null;
  }

  private boolean manages(String namespace) {
    return namespaces.isEmpty() || namespaces.contains(namespace);
  }

  private static void addCommand(
      List<String> commands, String arguments, Stream<? extends HasMetadata> resources) {
    var names = resources.map(resource -> resource.getMetadata().getName()).toList();
    if (!names.isEmpty()) {
      commands.add("kubectl delete %s %s".formatted(arguments, String.join(" ", names)));
    }
  }

  private static <T extends HasMetadata> Stream<T> list(
      Listable<KubernetesResourceList<T>> resources) {
    try {
      return resources.list().getItems().stream();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Stream.empty(); // The CRD has been deleted.
      }
      throw e;
    }
  }
}
