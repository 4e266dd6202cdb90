package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;

/** Defines what the operator does to a node that is down, and within which limits. */
@Group("kserf.io")
@Version("v1alpha1")
@ShortNames("shp")
@JsonClassDescription(
    "Defines what the operator does to a node that is down, on which evidence, and within which limits. The operator creates a SerfHealing for each such node, and undoes its steps when the node is back. Mode Enforce needs extra permissions: kubectl apply -k deploy/healing.")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef.name")
@AdditionalPrinterColumn(name = "Mode", jsonPath = ".spec.mode")
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
    name = "Allowed",
    jsonPath = ".status.conditions[?(@.type==\"HealingAllowed\")].status")
@AdditionalPrinterColumn(
    name = "Unhealthy",
    jsonPath = ".status.nodes.unhealthy",
    type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Healing", jsonPath = ".status.nodes.healing", type = Type.INTEGER)
// If the policy is not ready, HealingAllowed has the same reason as Ready.
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"HealingAllowed\")].reason")
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(
    name = "Storm",
    jsonPath = ".status.conditions[?(@.type==\"StormActive\")].status",
    priority = 1)
@AdditionalPrinterColumn(
    name = "Limit",
    jsonPath = ".status.nodes.limit",
    type = Type.INTEGER,
    priority = 1)
public final class SerfHealingPolicy
    extends CustomResource<SerfHealingPolicySpec, SerfHealingPolicyStatus> {
  private static final long serialVersionUID = 1L;

  /** Returns the status, which is empty until the operator has seen the policy. */
  public SerfHealingPolicyStatus statusOrEmpty() {
    return Objects.requireNonNullElseGet(getStatus(), SerfHealingPolicyStatus::empty);
  }
}
