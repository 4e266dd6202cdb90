package io.kserf.operator.healing;

import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.SerfHealing;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.api.v1alpha1.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.SerfHealingSpec;
import io.kserf.api.v1alpha1.SerfHealingSpecBuilder;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Policies and healings for tests. */
public final class Healings {
  private Healings() {}

  /**
   * A policy that is in mode Enforce unless its spec has another mode.
   *
   * @param spec as YAML, without {@code clusterRef}
   */
  public static SerfHealingPolicy policy(String spec) {
    var serialization = new KubernetesSerialization();
    var fields =
        new HashMap<String, Object>(
            Map.of("mode", "Enforce", "clusterRef", Map.of("namespace", "ns", "name", "fleet")));
    fields.putAll(
        serialization.unmarshal(
            new ByteArrayInputStream(("---\n" + spec).getBytes(StandardCharsets.UTF_8)),
            new TypeReference<Map<String, Object>>() {}));
    var policy = new SerfHealingPolicy();
    policy.setMetadata(
        new ObjectMetaBuilder().withName("heal").withUid("heal").withGeneration(1L).build());
    policy.setSpec(serialization.convertValue(fields, SerfHealingPolicySpec.class));
    return policy;
  }

  /** A healing that has not started. The UID of its node is the node's name. */
  public static SerfHealing of(SerfHealingPolicy policy, String node, Instant now) {
    var healing =
        PolicyController.healingOf(
            policy, node + "-1", new SerfHealingSpec.ObjectRef(node, node), now);
    healing.getMetadata().setUid(node + "-1");
    healing.getMetadata().setGeneration(1L);
    healing.setSpec(SerfHealingSpecBuilder.builder(healing.getSpec()).address("10.0.0.1").build());
    return healing;
  }
}
