package io.kserf.api.v1alpha1.messages;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.crd.generator.annotation.AdditionalSelectableField;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** One query to a cluster, with its answers. */
@Group("kserf.io")
@Version("v1alpha1")
@Plural("serfqueries")
@ShortNames("sq")
@Categories("kserf")
@JsonClassDescription(
    "One query, with its responses. In the namespace of its SerfCluster it is gossiped, and reaches the members and the SerfHandlers of all namespaces. In another namespace it reaches only the SerfHandlers of that namespace. Its spec cannot change: to send the query again, create a copy.")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef.name")
@AdditionalPrinterColumn(name = "Query", jsonPath = ".spec.name")
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason")
@AdditionalPrinterColumn(name = "Pods", jsonPath = ".status.handlers.summary")
@AdditionalPrinterColumn(name = "Members", jsonPath = ".status.responded", type = Type.INTEGER)
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", priority = 1)
@AdditionalPrinterColumn(
    name = "Expected",
    jsonPath = ".status.expected",
    type = Type.INTEGER,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Acknowledged",
    jsonPath = ".status.acknowledged",
    type = Type.INTEGER,
    priority = 1)
@AdditionalPrinterColumn(name = "Sent By", jsonPath = ".status.sentBy", priority = 1)
@AdditionalPrinterColumn(
    name = "Attempts",
    jsonPath = ".status.attempts",
    type = Type.INTEGER,
    priority = 1)
@AdditionalSelectableField(jsonPath = ".spec.clusterRef.name")
@AdditionalSelectableField(jsonPath = ".spec.name")
@AdditionalSelectableField(jsonPath = ".spec.ttlAfterFinished")
@AdditionalSelectableField(jsonPath = ".status.phase")
public final class SerfQuery extends CustomResource<SerfQuerySpec, SerfQueryStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;
}
