package io.kserf.api.v1alpha1.handler;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.crd.generator.annotation.AdditionalSelectableField;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** Serf's event handler, with pods in place of scripts. */
@Group("kserf.io")
@Version("v1alpha1")
@ShortNames("shd")
@Categories("kserf")
@JsonClassDescription(
    "Delivers the events and queries of a cluster to pods, and reloads them when a ConfigMap or Secret has changed. The agent on each node sends an HTTP POST with a CloudEvent to the selected ready pods on that node. The body of a pod's response to a query is its answer.")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef.name")
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason")
@AdditionalPrinterColumn(name = "Pods", jsonPath = ".status.pods.reachable", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Reloaded", jsonPath = ".status.reload.summary")
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(
    name = "Version",
    jsonPath = ".status.reload.configMapVersions",
    priority = 1)
@AdditionalSelectableField(jsonPath = ".spec.clusterRef.name")
public final class SerfHandler extends CustomResource<SerfHandlerSpec, SerfHandlerStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;
}
