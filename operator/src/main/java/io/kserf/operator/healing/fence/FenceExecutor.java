package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.api.v1alpha1.healing.SerfFenceSpec;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.fence.FenceClient.Observation;
import io.kserf.healing.actions.fence.Fences;
import io.kserf.healing.actions.fence.Plugs;
import io.kserf.healing.actions.fence.PowerResult;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.healing.steps.HttpClients;
import io.kserf.operator.healing.steps.JobExecutor;
import io.kserf.operator.healing.steps.JobFactory;
import io.kserf.operator.healing.steps.StepException;
import io.kserf.operator.healing.steps.StepExecutors;
import io.kserf.operator.healing.steps.WebhookExecutor;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Sends the requests of fences and of their preflight checks. All methods block. Thread-safe. */
public final class FenceExecutor {
  private final HttpClients httpClients = new HttpClients();
  private final String fenceAgentsImage;
  private final RedfishExecutor redfishExecutor;
  private final Supplier<Collection<Node>> nodes;

  /**
   * @param agentImage the default image of Serf agents
   * @param version the operator's version
   * @param nodes returns all Nodes from the watch
   */
  public FenceExecutor(String agentImage, String version, Supplier<Collection<Node>> nodes) {
    this(FenceAgentExecutor.defaultImage(agentImage, version), RedfishExecutor.DEFAULT, nodes);
  }

  FenceExecutor(
      String fenceAgentsImage, RedfishExecutor redfishExecutor, Supplier<Collection<Node>> nodes) {
    this.fenceAgentsImage = fenceAgentsImage;
    this.redfishExecutor = redfishExecutor;
    this.nodes = nodes;
  }

  Plugs plugs() {
    return new Plugs(nodes.get());
  }

  Observation observe(SerfFenceSpec spec, KubernetesClient client) {
    var name = spec.node().name();
    var node = read(client.nodes().withName(name), spec.node());
    var leases = client.leases().inNamespace(ResourceNames.NODE_LEASES);
    var lease = Optional.ofNullable(UrgentRequests.send(leases.withName(name)::get));
    var healing =
        read(client.resources(SerfHealing.class).withName(spec.healing().name()), spec.healing());
    var versions =
        spec.fence().methods().stream()
            .map(
                choice ->
                    choice.method() instanceof Fence.Device device
                        ? secretVersion(device, spec.clusterRef().namespace(), name, client)
                        : "")
            .toList();
    return new Observation(
        node,
        lease.map(Lease::getSpec).map(LeaseSpec::getRenewTime).map(ZonedDateTime::toInstant),
        healing.filter(Fences::mayRequest).isPresent(),
        versions);
  }

  private static <T extends HasMetadata> Optional<T> read(
      Resource<T> resource, SerfHealingSpec.ObjectRef ref) {
    return Optional.ofNullable(UrgentRequests.send(resource::get))
        .filter(found -> found.getMetadata().getUid().equals(ref.uid()));
  }

  /** Returns the resourceVersion of a node's Secret, or an empty string if it does not exist. */
  static String secretVersion(
      Fence.Device device, String namespace, String node, KubernetesClient client) {
    var secret = client.secrets().inNamespace(namespace).withName(device.secretRef().nameFor(node));
    return Optional.ofNullable(UrgentRequests.send(secret::get))
        .map(it -> it.getMetadata().getResourceVersion())
        .orElse("");
  }

  /**
   * @throws KubernetesClientException if the API server does not answer
   */
  PowerResult power(
      Fence.Method method,
      PowerAction action,
      Node node,
      NamespacedClusterRef cluster,
      HookRequest request,
      KubernetesClient client) {
    try {
      return switch (method) {
        case Fence.Device device -> useDevice(device, action, node, cluster, request, client);
        case HealingJob job ->
            resultOf(new JobExecutor(client).execute(JobFactory.of(job, request), request));
        case HealingWebhook webhook ->
            resultOf(
                new WebhookExecutor(webhook, httpClients, client)
                    .send("io.kserf.node.fence", request));
      };
    } catch (KubernetesClientException e) {
      // A Job may have been created, so the attempt continues until its timeout.
      if (method instanceof Fence.Redfish) {
        throw e;
      }
      return PowerResult.of(PowerResult.Kind.RUNNING, ApiServerErrors.of(e), true);
    } catch (WebhookExecutor.NotSentException e) {
      // FAILED would also withdraw an earlier request that the receiver has answered with 202.
      return PowerResult.of(PowerResult.Kind.REFUSED, String.valueOf(e.getMessage()), false);
    } catch (StepException e) {
      return PowerResult.of(PowerResult.Kind.FAILED, String.valueOf(e.getMessage()), true);
    }
  }

  private PowerResult useDevice(
      Fence.Device device,
      PowerAction action,
      Node node,
      NamespacedClusterRef cluster,
      HookRequest request,
      KubernetesClient client) {
    var name = device.secretRef().nameFor(request.node());
    var resource = client.secrets().inNamespace(request.namespace()).withName(name);
    if (!(UrgentRequests.send(resource::get) instanceof Secret secret)) {
      var why = "Secret %s does not exist in namespace %s".formatted(name, request.namespace());
      return PowerResult.of(PowerResult.Kind.REFUSED, why, false);
    }
    return switch (device) {
      case Fence.Redfish redfish ->
          redfishExecutor.execute(redfish, action, node, secret, request.mayAct());
      case Fence.FenceAgent agent ->
          new FenceAgentExecutor(agent, action, fenceAgentsImage, cluster, client)
              .execute(node, secret, this::plugs, request);
    };
  }

  /** Returns the result for a Job or webhook whose success means that the machine is off. */
  static PowerResult resultOf(StepOutcome outcome) {
    return switch (outcome) {
      case StepOutcome.Completed(var state, var detail, _) ->
          state == StepPhase.DONE
              ? PowerResult.of(false, "", true)
              : PowerResult.of(PowerResult.Kind.FAILED, detail, true);
      case StepOutcome.Postponed _ -> PowerResult.WITHHELD;
      case StepOutcome.Running _, StepOutcome.Retry _ ->
          PowerResult.of(PowerResult.Kind.RUNNING, outcome.detail(), true);
    };
  }

  StepOutcome runHook(Fence.Hook hook, HookRequest request, KubernetesClient client) {
    return StepExecutors.retryIfRefused(
        () ->
            hook.job() instanceof HealingJob job
                ? new JobExecutor(client).execute(JobFactory.of(job, request), request)
                : new WebhookExecutor(Objects.requireNonNull(hook.webhook()), httpClients, client)
                    .send("io.kserf.node.off", request));
  }
}
