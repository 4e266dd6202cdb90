package io.kserf.healing.actions.steps;

import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.common.util.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * A request to run a Job, call a webhook or use a Secret, for a step or for a fence.
 *
 * @param owner is the same for all requests whose Jobs are cancelled together
 * @param key identifies this execution. It stays the same if another operator continues it
 * @param policy the name of the SerfHealingPolicy
 * @param namespace of the Jobs and Secrets
 * @param evidence why the node is considered down
 * @param variables the environment of a Job
 * @param mayAct is checked immediately before a Job is created or a request is sent
 */
public record HookRequest(
    String owner,
    String key,
    String policy,
    String namespace,
    String node,
    String evidence,
    Map<String, String> variables,
    Instant startTime,
    Duration timeout,
    BooleanSupplier mayAct) {

  /** Returns a request that checks a policy in advance. */
  public static HookRequest ofPreflight(
      SerfHealingPolicy policy, HealingStep step, String node, String purpose, Instant now) {
    var key = Digest.of(policy.getMetadata().getUid(), node, purpose, now.toString());
    return new HookRequest(
        key,
        key,
        ResourceNames.nameOf(policy),
        policy.getSpec().clusterRef().namespace(),
        node,
        "",
        Map.of("KSERF_NODE", node),
        now,
        Durations.parse(step.timeout()),
        () -> true);
  }

  /** Returns this request for an event that needs no evidence. */
  public HookRequest unconditional() {
    return new HookRequest(
        owner, key, policy, namespace, node, evidence, variables, startTime, timeout, () -> true);
  }
}
