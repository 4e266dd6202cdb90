package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.conditions.Durations;
import java.util.Locale;
import java.util.Objects;

/**
 * Runs a ClusterLabs fence agent in a Job. The node's Secret is mounted into the pod, where
 * deploy/images/fence-agents/kserf-fence passes it to the agent on standard input. So no parameter
 * appears in a pod's arguments, and the termination message contains none.
 */
final class FenceAgentExecutor implements StepExecutor {
  private static final long USER = 65532;

  /** With this code the script reports that {@code status} has found the machine off. */
  private static final int EXIT_CODE_OFF = 3;

  /** The Jobs of the preflight check run for every node, so they are deleted soon. */
  private static final int STATUS_JOB_TTL_SECONDS = 60;

  private final Fence.Agent agent;
  private final PowerAction action;
  private final String image;
  private final KubernetesClient client;
  private final JobExecutor jobs;

  /**
   * @param agentImage the default image of Serf agents, beside which the fence agents' image is
   *     published
   */
  FenceAgentExecutor(
      Fence.Agent agent, PowerAction action, String agentImage, KubernetesClient client) {
    this.agent = agent;
    this.action = action;
    this.image =
        Objects.requireNonNullElse(
            agent.image(),
            agentImage.replaceFirst("[^/:@]+(:[^/@]+)?(@.*)?$", "kserf-fence-agents$1"));
    this.client = client;
    this.jobs = new JobExecutor(this::job, client);
  }

  @Override
  public StepOutcome execute(StepRequest request) {
    var name = agent.secretRef().nameFor(request.node());
    // Without its Secret the pod would wait until the timeout.
    if (request.readSecret(name, client).isEmpty()) {
      return request.missingSecret(name);
    }
    var outcome = jobs.execute(request);
    return jobs.failedContainer(request).map(this::failure).orElse(outcome);
  }

  private StepOutcome failure(ContainerStateTerminated end) {
    boolean isOff = action == PowerAction.STATUS && end.getExitCode() == EXIT_CODE_OFF;
    return new StepOutcome.Completed(
        isOff ? StepState.ALREADY_PRESENT : StepState.FAILED,
        end.getMessage().lines().findFirst().orElse(""));
  }

  @Override
  public StepOutcome undo(StepRequest request) {
    return jobs.undo(request);
  }

  Job job(StepRequest request) {
    var container =
        new ContainerBuilder()
            .withName("fence")
            .withImage(image)
            // The script must give up before the step does, so that it can report why.
            .addNewEnv()
            .withName("KSERF_FENCE_TIMEOUT")
            .withValue(
                Long.toString(Durations.parse(request.step().timeout()).toSeconds() * 3 / 4 + 1))
            .endEnv()
            .withArgs(agent.name(), action.name().toLowerCase(Locale.ROOT))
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
    if (action == PowerAction.STATUS) {
      job.getSpec().setTtlSecondsAfterFinished(STATUS_JOB_TTL_SECONDS);
    }
    return job;
  }
}
