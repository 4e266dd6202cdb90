package io.kserf.operator.cluster.privileged;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.connections.ResetConnectionsMain;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.reloader.ReloaderMain;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The DaemonSet that runs a container for each privileged feature beside every agent. It is
 * separate from the agents' DaemonSet, so that they stay unprivileged and are not restarted for it.
 * Pure.
 */
public final class PrivilegedDaemonSet {

  private static final String DIRECTORY = "/etc/kserf";
  private static final String PODS_DIRECTORY = "/host/pods";

  enum Feature {
    RESETS(ResetConnectionsMain.COMMAND),
    RELOADER(ReloaderMain.COMMAND);

    /** The command, which is also the name of the container. */
    final String command;

    Feature(String command) {
      this.command = command;
    }
  }

  private PrivilegedDaemonSet() {}

  /** The name of a SerfCluster's DaemonSet, and of the Secret with its server certificate. */
  public static String nameOf(String cluster) {
    return cluster + "-privileged";
  }

  static boolean hasOwnLabels(DaemonSet set, String cluster) {
    return labels(cluster).equals(set.getSpec().getSelector().getMatchLabels());
  }

  static Set<Feature> featuresOf(DaemonSet set) {
    var names =
        set.getSpec().getTemplate().getSpec().getContainers().stream()
            .map(Container::getName)
            .toList();
    var features = EnumSet.allOf(Feature.class);
    features.removeIf(feature -> !names.contains(feature.command));
    return features;
  }

  /** The label managed-by is left out, because the watch of the agents' pods selects by it. */
  private static Map<String, String> labels(String cluster) {
    return Map.of(
        "app.kubernetes.io/name", "kserf-privileged", ResourceNames.INSTANCE_LABEL, cluster);
  }

  /**
   * @param agents the pod template of the agents, whose image and placement are used
   */
  static DaemonSet of(SerfCluster cluster, PodSpec agents, Set<Feature> features) {
    var name = nameOf(ResourceNames.nameOf(cluster));
    var labels = labels(ResourceNames.nameOf(cluster));
    var metadata = ResourceNames.ownedMeta(cluster, name).edit().withLabels(labels).build();
    var pod =
        AuxiliaryDaemonSet.pod(agents)
            .withHostNetwork(true)
            .withNewSecurityContext()
            // Kubernetes gives added capabilities only to root, which also owns the kubelet's
            // directories.
            .withRunAsUser(0L)
            .withNewSeccompProfile()
            .withType("RuntimeDefault")
            .endSeccompProfile()
            .endSecurityContext()
            .withVolumes(volume("tls", name));
    var agent = agents.getContainers().getFirst();
    if (features.contains(Feature.RESETS)) {
      pod.addToContainers(resets(cluster, agent))
          .addToVolumes(volume("reader", ResourceNames.reader(cluster)));
    }
    if (features.contains(Feature.RELOADER)) {
      var settings = cluster.getSpec().reloader();
      pod.addToContainers(reloader(cluster, agent))
          .addNewVolume()
          .withName("pods")
          // With a wrong directory, the pod must still start, to reset connections and to report
          // the mistake.
          .withNewHostPath(settings.kubeletDirectory() + "/pods", "DirectoryOrCreate")
          .endVolume();
      if (settings.signals()) {
        pod.withHostPID(true);
      }
    }
    return AuxiliaryDaemonSet.of(metadata, pod.build(), "34%");
  }

  private static Container resets(SerfCluster cluster, Container agent) {
    var ports = cluster.getSpec().ports();
    return container(agent, Feature.RESETS, List.of("NET_ADMIN", "NET_RAW"))
        .addToArgs(
            "$(KSERF_NODE_NAME)",
            "$(KSERF_HOST_IP)",
            Integer.toString(ports.resetConnections()),
            Integer.toString(ports.rpc()),
            DIRECTORY)
        .addToVolumeMounts(mount("reader"))
        .build();
  }

  private static Container reloader(SerfCluster cluster, Container agent) {
    var spec = cluster.getSpec();
    return container(
            agent, Feature.RELOADER, spec.reloader().signals() ? List.of("KILL") : List.of())
        .addToArgs(
            "$(KSERF_HOST_IP)",
            Integer.toString(spec.ports().reloader()),
            DIRECTORY + "/tls",
            PODS_DIRECTORY)
        .addNewVolumeMount()
        .withName("pods")
        .withMountPath(PODS_DIRECTORY)
        .withReadOnly(true)
        // Otherwise, the container would miss the Secrets of later pods, and would keep the volumes
        // of deleted pods mounted.
        .withMountPropagation("HostToContainer")
        .endVolumeMount()
        .build();
  }

  private static ContainerBuilder container(
      Container agent, Feature feature, List<String> capabilities) {
    return AuxiliaryDaemonSet.container(agent, feature.command)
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
        .withAdd(capabilities)
        .endCapabilities()
        .endSecurityContext()
        .withVolumeMounts(mount("tls"));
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
