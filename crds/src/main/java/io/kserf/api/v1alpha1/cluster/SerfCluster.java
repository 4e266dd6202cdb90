package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** A gossip cluster on a set of nodes, and its live membership. */
@Group("kserf.io")
@Version("v1alpha1")
@ShortNames("serf")
@Categories("kserf")
@JsonClassDescription(
    "A gossip cluster with one agent on every selected node. Its status shows the"
        + " members as most of the sampled agents see them. If you delete it, the agents"
        + " leave gracefully. With spec.spectate it has no agents, and shows the members of a"
        + " cluster that runs elsewhere.")
@ValidationRule(
    value =
        "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && size(self.metadata.name) <="
            + " 50",
    message =
        "the name of a SerfCluster also names its Service and Secrets: use at most 50 lower case"
            + " letters, digits and '-', starting with a letter")
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
    name = "Alive",
    jsonPath = ".status.memberCounts.alive",
    type = Type.INTEGER)
@AdditionalPrinterColumn(
    name = "Failed",
    jsonPath = ".status.memberCounts.failed",
    type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.reason")
@AdditionalPrinterColumn(name = "Updated", jsonPath = ".status.lastUpdateTime", type = Type.DATE)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(
    name = "Left",
    jsonPath = ".status.memberCounts.left",
    type = Type.INTEGER,
    priority = 1)
@AdditionalPrinterColumn(name = "Key", jsonPath = ".status.keys.primary", priority = 1)
@AdditionalPrinterColumn(name = "Seeds", jsonPath = ".status.seeds", priority = 1)
public final class SerfCluster extends CustomResource<SerfClusterSpec, SerfClusterStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;
}
