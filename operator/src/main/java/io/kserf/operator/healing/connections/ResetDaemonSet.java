package io.kserf.operator.healing.connections;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.connections.ResetConnectionsMain;
import io.kserf.operator.kubernetes.Digest;
import io.kserf.operator.kubernetes.ResourceNames;
import java.util.Map;

/**
 * The DaemonSet that runs {@code kserf reset-connections} beside every agent. It is separate from
 * the agents' DaemonSet, so that they stay unprivileged and are not restarted for it. Pure.
 */
final class ResetDaemonSet {
  static final String KEY = "hmac";

  private static final String DIRECTORY = "/etc/kserf";

  private ResetDaemonSet() {}

  /**
   * The name of the DaemonSet, and of the Secret with the key that signs the operator's requests.
   */
  static String nameOf(SerfHealingPolicy policy) {
    return ResourceNames.nameOf(policy) + "-reset-connections";
  }

  static Secret secret(SerfHealingPolicy policy, String key) {
    return new SecretBuilder()
        .withMetadata(metadata(policy))
        .withType("Opaque")
        .withStringData(Map.of(KEY, key))
        .build();
  }

  /**
   * @param agents the pod template of the agents, whose image and placement are used
   */
  static DaemonSet of(SerfHealingPolicy policy, SerfCluster cluster, PodSpec agents) {
    var labels = metadata(policy).getLabels();
    return new DaemonSetBuilder()
        .withMetadata(metadata(policy))
        .withNewSpec()
        .withNewSelector()
        .withMatchLabels(labels)
        .endSelector()
        .withNewUpdateStrategy()
        // With the default of 1, a dead node would block every update.
        .withNewRollingUpdate()
        .withMaxUnavailable(new IntOrString("34%"))
        .endRollingUpdate()
        .endUpdateStrategy()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(labels)
        .endMetadata()
        .withNewSpec()
        .withHostNetwork(true)
        .withAutomountServiceAccountToken(false)
        .withServiceAccountName(agents.getServiceAccountName())
        .withImagePullSecrets(agents.getImagePullSecrets())
        .withPriorityClassName(agents.getPriorityClassName())
        .withNodeSelector(agents.getNodeSelector())
        .withAffinity(agents.getAffinity())
        .withTolerations(agents.getTolerations())
        .withNewSecurityContext()
        // Kubernetes gives added capabilities only to root.
        .withRunAsUser(0L)
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .endSecurityContext()
        .withContainers(container(policy, cluster, agents.getContainers().getFirst()))
        .withVolumes(
            volume("reader", ResourceNames.reader(cluster)), volume("sync", nameOf(policy)))
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }

  private static Container container(
      SerfHealingPolicy policy, SerfCluster cluster, Container agent) {
    int port = policy.getSpec().traffic().resetConnections().port();
    return new ContainerBuilder()
        .withName(ResetConnectionsMain.COMMAND)
        .withImage(agent.getImage())
        .withCommand(agent.getCommand())
        .withArgs(
            ResetConnectionsMain.COMMAND,
            "$(KSERF_NODE_NAME)",
            "$(KSERF_HOST_IP)",
            Integer.toString(port),
            Integer.toString(cluster.getSpec().ports().rpc()),
            DIRECTORY)
        .withEnv(agent.getEnv())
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
        .withVolumeMounts(mount("reader"), mount("sync"))
        .build();
  }

  private static ObjectMeta metadata(SerfHealingPolicy policy) {
    return new ObjectMetaBuilder()
        .withNamespace(policy.getSpec().clusterRef().namespace())
        .withName(nameOf(policy))
        .addToLabels("app.kubernetes.io/name", "kserf-reset-connections")
        .addToLabels("healing.kserf.io/policy", Digest.of(ResourceNames.nameOf(policy)))
        .withOwnerReferences(ResourceNames.ownerReferenceTo(policy))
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
