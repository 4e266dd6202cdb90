package io.kserf.operator.cluster.privileged;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;

/** Builds the DaemonSets that run another command of the agents' image beside every agent. Pure. */
public final class AuxiliaryDaemonSet {
  private AuxiliaryDaemonSet() {}

  /** Starts a container that runs a command of the agent's image. */
  public static ContainerBuilder container(Container agent, String command) {
    return new ContainerBuilder()
        .withName(command)
        .withImage(agent.getImage())
        .withCommand(agent.getCommand())
        .withArgs(command);
  }

  /**
   * Starts a pod with the agents' placement. It does not get their priority, because a new policy
   * would then preempt applications on all full nodes at once.
   */
  public static PodSpecBuilder pod(PodSpec agents) {
    return new PodSpecBuilder()
        .withAutomountServiceAccountToken(false)
        .withServiceAccountName(agents.getServiceAccountName())
        .withImagePullSecrets(agents.getImagePullSecrets())
        .withNodeSelector(agents.getNodeSelector())
        .withAffinity(agents.getAffinity())
        .withTolerations(agents.getTolerations());
  }

  /**
   * @param metadata its labels also select the pods
   * @param maxUnavailable a percentage. With the default of 1, a dead node would block every update
   */
  public static DaemonSet of(ObjectMeta metadata, PodSpec pod, String maxUnavailable) {
    var labels = metadata.getLabels();
    return new DaemonSetBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withNewSelector()
        .withMatchLabels(labels)
        .endSelector()
        .withNewUpdateStrategy()
        .withNewRollingUpdate()
        .withMaxUnavailable(new IntOrString(maxUnavailable))
        .endRollingUpdate()
        .endUpdateStrategy()
        .withTemplate(new PodTemplateSpec(new ObjectMetaBuilder().withLabels(labels).build(), pod))
        .endSpec()
        .build();
  }
}
