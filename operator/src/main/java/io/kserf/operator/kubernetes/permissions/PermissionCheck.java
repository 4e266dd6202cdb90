package io.kserf.operator.kubernetes.permissions;

import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks with the API server whether the operator has its {@link RbacRules}. */
public final class PermissionCheck {
  private final KubernetesClient client;

  public PermissionCheck(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Returns the permissions that the operator lacks, one line each.
   *
   * @param namespaces the namespaces that the operator manages; empty for all
   * @param leaseNamespace the namespace of the Lease; null without leader election
   */
  public List<String> missing(List<String> namespaces, @Nullable String leaseNamespace) {
    var missing = new ArrayList<String>();
    if (namespaces.isEmpty()) {
      missing.addAll(findMissing(RbacRules.inEachNamespace(), null));
    }
    namespaces.forEach(
        namespace -> missing.addAll(findMissing(RbacRules.inEachNamespace(), namespace)));
    missing.addAll(findMissing(RbacRules.clusterWide(), null));
    if (leaseNamespace != null) {
      missing.addAll(findMissing(RbacRules.inOperatorNamespace(), leaseNamespace));
    }
    return missing;
  }

  /**
   * The permissions that a policy needs and the operator lacks, one line each. The permissions for
   * resetConnections and grayFailures are also needed in mode Observe.
   */
  public List<String> missingForHealing(SerfHealingPolicySpec policy) {
    var rules = new LinkedHashSet<>(RbacRules.healingRecords());
    if (policy.traffic().resetConnections().enabled()) {
      rules.addAll(RbacRules.connectionResets());
    }
    if (policy.grayFailures().enabled()) {
      rules.addAll(RbacRules.grayFailures());
    }
    if (policy.mode() == SerfHealingPolicySpec.Mode.ENFORCE) {
      rules.addAll(RbacRules.healing());
      if (policy.traffic().markPodsNotReady().enabled()) {
        rules.addAll(RbacRules.podReadiness());
      }
      policy.allSteps().forEach(step -> rules.addAll(RbacRules.healing(step.action())));
    }
    var missing = new ArrayList<>(findMissing(List.copyOf(rules), null));
    missing.addAll(findMissing(RbacRules.kubeletLeases(), ResourceNames.NODE_LEASES));
    return missing;
  }

  /** The permissions to write the readiness of endpoints that the operator lacks, one line each. */
  public List<String> missingForEndpoints() {
    return findMissing(RbacRules.endpointReadiness(), null);
  }

  private List<String> findMissing(List<RbacRule> rules, @Nullable String namespace) {
    var missing = new ArrayList<String>();
    for (var rule : rules) {
      for (var resource : rule.resources()) {
        for (var verb : rule.verbs()) {
          if (!isAllowed(rule, resource, verb, namespace)) {
            missing.add(
                "%s %s%s".formatted(verb, resource, namespace == null ? "" : " in " + namespace));
          }
        }
      }
    }
    return missing;
  }

  private boolean isAllowed(
      RbacRule rule, String resource, String verb, @Nullable String namespace) {
    var parts = resource.split("/", 2);
    SelfSubjectAccessReview review =
        new SelfSubjectAccessReviewBuilder()
            .withNewSpec()
            .withNewResourceAttributes()
            .withGroup(rule.group())
            .withResource(parts[0])
            .withSubresource(parts.length > 1 ? parts[1] : null)
            .withVerb(verb)
            .withNamespace(namespace)
            .endResourceAttributes()
            .endSpec()
            .build();
    return client.resource(review).create().getStatus().getAllowed();
  }
}
