package io.kserf.operator.healing.policy.connections;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.connections.ResetConnectionsMain;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.Map;

/**
 * The DaemonSet that runs {@code kserf reset-connections} beside every agent. It is separate from
 * the agents' DaemonSet, so that they stay unprivileged and are not restarted for it. Pure.
 */
final class ResetDaemonSet {

  private static final String DIRECTORY = "/etc/kserf";

  private ResetDaemonSet() {}

  /** The name of a SerfCluster's DaemonSet, and of the Secret with its server certificate. */
  static String nameOf(String cluster) {
    return cluster + "-reset-connections";
  }

  static boolean hasOwnLabels(DaemonSet set, String cluster) {
    return set.getSpec().getSelector().getMatchLabels().equals(labels(cluster));
  }

  /** The label managed-by is left out, because the watch of the agents' pods selects by it. */
  private static Map<String, String> labels(String cluster) {
    return Map.of(
        "app.kubernetes.io/name", "kserf-reset-connections", ResourceNames.INSTANCE_LABEL, cluster);
  }

  /**
   * @param agents the pod template of the agents, whose image and placement are used
   */
  static DaemonSet of(SerfCluster cluster, PodSpec agents) {
    var name = nameOf(ResourceNames.nameOf(cluster));
    var labels = labels(ResourceNames.nameOf(cluster));
    var metadata = ResourceNames.ownedMeta(cluster, name).edit().withLabels(labels).build();
    var pod =
        AuxiliaryDaemonSet.pod(agents)
            .withHostNetwork(true)
            .withNewSecurityContext()
            // Kubernetes gives added capabilities only to root.
            .withRunAsUser(0L)
            .withNewSeccompProfile()
            .withType("RuntimeDefault")
            .endSeccompProfile()
            .endSecurityContext()
            .withContainers(container(cluster, agents.getContainers().getFirst()))
            .withVolumes(volume("reader", ResourceNames.reader(cluster)), volume("tls", name))
            .build();
    return AuxiliaryDaemonSet.of(metadata, pod, "34%");
  }

  private static Container container(SerfCluster cluster, Container agent) {
    var ports = cluster.getSpec().ports();
    return AuxiliaryDaemonSet.container(agent, ResetConnectionsMain.COMMAND)
        .addToArgs(
            "$(KSERF_NODE_NAME)",
            "$(KSERF_HOST_IP)",
            Integer.toString(ports.resetConnections()),
            Integer.toString(ports.rpc()),
            DIRECTORY)
        // These pods run as root, so they get no variable of the pod template.
        .withEnv(
            agent.getEnv().stream().filter(variable -> variable.getValueFrom() != null).toList())
        // No port is declared: the scheduler would preempt another pod that has the same host port.
        .withResources(agent.getResources())
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withNewSecurityContext()
        .withAllowPrivilegeEscalation(false)
        .withReadOnlyRootFilesystem(true)
        .withNewCapabilities()
        .withDrop("ALL")
        .withAdd("NET_ADMIN", "NET_RAW")
        .endCapabilities()
        .endSecurityContext()
        .withVolumeMounts(mount("reader"), mount("tls"))
        .build();
  }

  private static Volume volume(String name, String secret) {
    return new VolumeBuilder()
        .withName(name)
        .withNewSecret()
        .withSecretName(secret)
        .endSecret()
        .build();
  }

  private static VolumeMount mount(String volume) {
    return new VolumeMountBuilder()
        .withName(volume)
        .withMountPath(DIRECTORY + "/" + volume)
        .withReadOnly(true)
        .build();
  }
}
