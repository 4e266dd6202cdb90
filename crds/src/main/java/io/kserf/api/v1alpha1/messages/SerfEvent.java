package io.kserf.api.v1alpha1.messages;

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

/** One user event, broadcast once to a cluster. */
@Group("kserf.io")
@Version("v1alpha1")
@ShortNames("sev")
@Categories("kserf")
@JsonClassDescription(
    "One user event. In the namespace of its SerfCluster it is gossiped, and reaches the members and the SerfHandlers of all namespaces. In another namespace it reaches only the SerfHandlers of that namespace. Its spec cannot change: to send the event again, create another SerfEvent. The events of a namespace are sent in the order of their creation, but an event that waits for its payload or for a receiver delays only events of the same name.")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef.name")
@AdditionalPrinterColumn(name = "Event", jsonPath = ".spec.name")
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason")
@AdditionalPrinterColumn(name = "Accepted", jsonPath = ".status.handlers.summary")
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", priority = 1)
@AdditionalPrinterColumn(name = "Sent By", jsonPath = ".status.sentBy", priority = 1)
@AdditionalPrinterColumn(
    name = "Lamport Time",
    jsonPath = ".status.lamportTime",
    type = Type.INTEGER,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Attempts",
    jsonPath = ".status.attempts",
    type = Type.INTEGER,
    priority = 1)
@AdditionalSelectableField(jsonPath = ".spec.clusterRef.name")
@AdditionalSelectableField(jsonPath = ".spec.name")
@AdditionalSelectableField(jsonPath = ".spec.ttlAfterFinished")
@AdditionalSelectableField(jsonPath = ".status.phase")
public final class SerfEvent extends CustomResource<SerfEventSpec, SerfEventStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;
}
