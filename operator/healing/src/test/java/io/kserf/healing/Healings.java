package io.kserf.healing;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.actions.policy.HealingFactory;
import io.kserf.healing.diagnosis.Finding;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.diagnosis.NodeHealthBuilder;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.permission.Permission;
import io.kserf.healing.permission.Permissions;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.operator.common.leadership.Leadership;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Policies and healings for tests. */
public final class Healings {
  private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

  private Healings() {}

  /**
   * A policy that is in mode Enforce unless its spec has another mode.
   *
   * @param spec as YAML, without {@code clusterRef}
   */
  public static SerfHealingPolicy policy(String spec) {

    var fields =
        new HashMap<String, Object>(
            Map.of("mode", "Enforce", "clusterRef", Map.of("namespace", "ns", "name", "fleet")));
    fields.putAll(
        SERIALIZATION.unmarshal(
            new ByteArrayInputStream(("---\n" + spec).getBytes(StandardCharsets.UTF_8)),
            new TypeReference<Map<String, Object>>() {}));
    var policy = new SerfHealingPolicy();
    policy.setMetadata(
        new ObjectMetaBuilder().withName("heal").withUid("heal").withGeneration(1L).build());
    policy.setSpec(SERIALIZATION.convertValue(fields, SerfHealingPolicySpec.class));
    return policy;
  }

  /**
   * A Ready node whose UID is its name, with this diagnosis and no sign of life since {@code
   * awaySince}.
   */
  public static NodeHealth lost(String name, Diagnosis diagnosis, Instant awaySince) {
    boolean isDown = diagnosis == Diagnosis.NODE_DOWN;
    var isUnreachable = diagnosis == Diagnosis.UNREACHABLE;
    var finding = new Finding(diagnosis, "evidence", isDown || isUnreachable, isDown);
    return health(name, awaySince)
        .member(isUnreachable ? MemberState.UNREACHABLE : MemberState.FAILED)
        .finding(finding)
        .awaySince(isDown ? Optional.of(awaySince) : Optional.empty())
        .isProbed(true)
        .build();
  }

  /** A Ready node whose UID is its name, and whose member is alive. */
  public static NodeHealth alive(String name, Instant upSince) {
    return health(name, upSince)
        .member(MemberState.ALIVE)
        .finding(Finding.of(Diagnosis.HEALTHY, ""))
        .upSince(Optional.of(upSince))
        .build();
  }

  private static NodeHealthBuilder health(String name, Instant confirmedAt) {
    return NodeHealthBuilder.builder(NodeHealth.unknown(node(name), confirmedAt))
        .address("10.0.0.1")
        .confirmedAt(Optional.of(confirmedAt));
  }

  /** The verdict about a node whose evidence was current at {@code confirmedAt}. */
  public static Diagnosed verdict(
      SerfHealingPolicy policy,
      NodeHealth node,
      Permission limits,
      Optional<Instant> waitingSince,
      Instant confirmedAt) {
    var confirmed = NodeHealthBuilder.builder(node).confirmedAt(Optional.of(confirmedAt)).build();
    return new Diagnosed(policy, confirmed, limits, waitingSince, Set.of(), List.of());
  }

  /** The permissions of an operator that runs alone. */
  public static Permissions permissionsAt(Instant now) {
    return new Permissions(Leadership.SOLE, () -> now);
  }

  /** A builder would take a third of the time of the fence's state space exploration. */
  private static Node node(String name) {
    var metadata = new ObjectMeta();
    metadata.setName(name);
    metadata.setUid(name);
    return new Node("v1", "Node", metadata, new NodeSpec(), new NodeStatus());
  }

  /** A healing that has not started. The UID of its node is the node's name. */
  public static SerfHealing of(SerfHealingPolicy policy, String node, Instant now) {
    var healing =
        HealingFactory.newHealing(
            policy, lost(node, Diagnosis.NODE_DOWN, now), policy.getSpec().mode(), List.of(), now);
    healing.getMetadata().setName(node + "-1");
    healing.getMetadata().setUid(node + "-1");
    healing.getMetadata().setGeneration(1L);

    return healing;
  }
}
