package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.fence.Plugs;
import io.kserf.healing.actions.fence.PowerResult;
import io.kserf.healing.actions.fence.VerifiedSecrets;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.healing.steps.JobExecutor;
import io.kserf.operator.healing.steps.JobFactory;
import io.kserf.operator.kubernetes.Secrets;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.watches.SerfClusterLookup;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Runs a ClusterLabs fence agent in a Job. The node's Secret is mounted into the pod, where
 * deploy/images/fence-agents/kserf-fence passes it to the agent on standard input. So no parameter
 * appears in a pod's arguments, and the termination message contains none.
 */
final class FenceAgentExecutor {
  private static final long USER = 65532;

  /** With this code the script reports that the machine was off already. */
  private static final int EXIT_CODE_OFF = 3;

  /**
   * With this code the script reports that it has refused to act, because it has started too late
   * or the machine may not be the node's.
   */
  private static final int EXIT_CODE_NOT_SENT = 4;

  /** Jobs that read the power state run for every node, so they are deleted soon. */
  private static final int STATUS_JOB_TTL_SECONDS = 60;

  private final Fence.FenceAgent agent;
  private final PowerAction action;
  private final String image;
  private final NamespacedClusterRef cluster;
  private final KubernetesClient client;
  private final JobExecutor jobs;

  FenceAgentExecutor(
      Fence.FenceAgent agent,
      PowerAction action,
      String defaultImage,
      NamespacedClusterRef cluster,
      KubernetesClient client) {
    this.agent = agent;
    this.action = action;
    this.image = Objects.requireNonNullElse(agent.image(), defaultImage);
    this.cluster = cluster;
    this.client = client;
    this.jobs = new JobExecutor(client);
  }

  /**
   * Returns the image that is published beside the image of Serf agents, with the same tag. A
   * digest does not apply to another image, so the operator's version replaces a missing tag.
   */
  static String defaultImage(String agentImage, String version) {
    var reference = agentImage.replaceFirst("@.*", "");
    int nameStart = reference.lastIndexOf('/') + 1;
    int colon = reference.indexOf(':', nameStart);
    var tag = colon < 0 ? version : reference.substring(colon + 1);
    return reference.substring(0, nameStart) + "kserf-fence-agents:" + tag;
  }

  PowerResult execute(Node node, Secret secret, Supplier<Plugs> plugs, HookRequest request) {
    if (agent.plugFrom() == null) {
      return run(node, secret, "", request);
    }
    return switch (plugs.get().of(node.getMetadata().getUid(), agent.plugFrom())) {
      case Plugs.Plug(var plug) -> run(node, secret, plug, request);
      case Plugs.Refused(var reason) -> {
        if (action == PowerAction.TURN_OFF) {
          // The Job may have been created before another Node claimed the machine.
          jobs.cancel(request);
        }
        yield PowerResult.of(PowerResult.Kind.REFUSED, reason, false);
      }
    };
  }

  /**
   * @param plug empty if the Secret selects the machine
   */
  private PowerResult run(Node node, Secret secret, String plug, HookRequest request) {
    var parameters = new HashMap<>(Secrets.texts(secret));
    parameters.putIfAbsent("plug", plug);
    var digest = VerifiedSecrets.digest(node.getMetadata().getUid(), agent, parameters);
    var job = job(plug, request);
    var outcome = jobs.execute(job, request, this::addPullSecrets);
    if (outcome instanceof StepOutcome.Completed(var state, _, _) && state == StepPhase.DONE) {
      return PowerResult.of(action != PowerAction.TURN_OFF, digest, action != PowerAction.READ);
    }
    return jobs.failedContainer(job)
        .map(end -> failure(end, digest))
        .orElseGet(() -> FenceExecutor.resultOf(outcome));
  }

  /**
   * Kubernetes adds the pull secrets of the ServiceAccount only to a pod that has none, so they are
   * listed together with those of the Serf agents.
   */
  private void addPullSecrets(Job job) {
    var secrets = new LinkedHashSet<>(UrgentRequests.send(this::readPullSecretsOfAgents));
    if (secrets.isEmpty()) {
      return;
    }
    var account = client.serviceAccounts().inNamespace(cluster.namespace()).withName("default");
    if (UrgentRequests.send(account::get) instanceof ServiceAccount found) {
      secrets.addAll(found.getImagePullSecrets());
    }
    job.getSpec().getTemplate().getSpec().setImagePullSecrets(List.copyOf(secrets));
  }

  /** A fence must still turn its machine on after the SerfCluster was deleted. */
  private List<LocalObjectReference> readPullSecretsOfAgents() {
    var found = SerfClusterLookup.find(cluster.namespace(), cluster.name(), client);
    var sets = client.apps().daemonSets().inNamespace(cluster.namespace());
    if (found.isPresent()
        && sets.withName(ResourceNames.agents(found.get())).get() instanceof DaemonSet agents) {
      return agents.getSpec().getTemplate().getSpec().getImagePullSecrets();
    }
    return List.of();
  }

  private PowerResult failure(ContainerStateTerminated end, String digest) {
    return end.getExitCode() == EXIT_CODE_OFF
        ? PowerResult.of(false, digest, false)
        : PowerResult.of(
            PowerResult.Kind.FAILED,
            end.getMessage().lines().findFirst().orElse(""),
            end.getExitCode() != EXIT_CODE_NOT_SENT);
  }

  private String argument() {
    return switch (action) {
      case READ -> "status";
      case TURN_OFF -> "off";
      case TURN_ON -> "on";
    };
  }

  private Job job(String plug, HookRequest request) {
    var container =
        new ContainerBuilder()
            .withName("fence")
            .withImage(image)
            // The script must give up before the step does, so that it can report why.
            .addNewEnv()
            .withName("KSERF_FENCE_TIMEOUT")
            .withValue(Long.toString(request.timeout().toSeconds() * 3 / 4 + 1))
            .endEnv()
            .addNewEnv()
            .withName("KSERF_FENCE_PLUG")
            .withValue(plug)
            .endEnv()
            .withArgs(agent.name(), argument())
            .withNewSecurityContext()
            .withAllowPrivilegeEscalation(false)
            .withReadOnlyRootFilesystem(true)
            .withNewCapabilities()
            .withDrop("ALL")
            .endCapabilities()
            .endSecurityContext()
            .withVolumeMounts(
                new VolumeMountBuilder()
                    .withName("parameters")
                    .withMountPath("/etc/kserf/fence")
                    .withReadOnly(true)
                    .build(),
                new VolumeMountBuilder().withName("tmp").withMountPath("/tmp").build())
            .build();
    var template =
        new PodTemplateSpecBuilder()
            .withNewSpec()
            .withRestartPolicy("Never")
            .withNodeSelector(agent.nodeSelector())
            .addNewToleration()
            .withKey("node-role.kubernetes.io/control-plane")
            .withOperator("Exists")
            .withEffect("NoSchedule")
            .endToleration()
            .withAutomountServiceAccountToken(false)
            .withNewSecurityContext()
            .withRunAsNonRoot(true)
            .withRunAsUser(USER)
            .withNewSeccompProfile()
            .withType("RuntimeDefault")
            .endSeccompProfile()
            .endSecurityContext()
            .withContainers(container)
            .withVolumes(
                new VolumeBuilder()
                    .withName("parameters")
                    .withNewSecret()
                    .withSecretName(agent.secretRef().nameFor(request.node()))
                    .endSecret()
                    .build(),
                new VolumeBuilder().withName("tmp").withNewEmptyDir().endEmptyDir().build())
            .endSpec()
            .build();
    var job = JobFactory.of(new HealingJob(template), request);
    // A repeated wrong password would lock the account.
    job.getSpec().setBackoffLimit(0);
    if (action == PowerAction.READ) {
      job.getSpec().setTtlSecondsAfterFinished(STATUS_JOB_TTL_SECONDS);
    }
    return job;
  }
}
