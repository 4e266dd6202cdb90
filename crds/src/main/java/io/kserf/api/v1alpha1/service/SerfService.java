package io.kserf.api.v1alpha1.service;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.crd.generator.annotation.AdditionalSelectableField;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** Members of a cluster as the endpoints of a Service. */
@Group("kserf.io")
@Version("v1alpha1")
@ShortNames("ssvc")
@Categories("kserf")
@JsonClassDescription(
    "Makes members of a cluster the endpoints of a Service: those that are alive"
        + " and match a selector, on nodes of this Kubernetes cluster and on machines"
        + " outside it.")
@ValidationRule(
    value = "size(self.metadata.name) <= 63",
    message =
        "the name of a SerfService is a label of its EndpointSlices: use at most 63 characters")
@ValidationRule(
    value =
        "has(self.spec.serviceName) || self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
    message =
        "without spec.serviceName the name of a SerfService also names its Service: use lower case"
            + " letters, digits and '-', starting with a letter, or set spec.serviceName")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef.name")
@AdditionalPrinterColumn(name = "Service", jsonPath = ".status.serviceName")
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
    name = "Endpoints",
    jsonPath = ".status.endpoints.ready",
    type = Type.INTEGER)
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason")
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(
    name = "Leaving",
    jsonPath = ".status.endpoints.leaving",
    type = Type.INTEGER,
    priority = 1)
@AdditionalPrinterColumn(
    name = "Unusable",
    jsonPath = ".status.endpoints.unusable",
    type = Type.INTEGER,
    priority = 1)
@AdditionalSelectableField(jsonPath = ".spec.clusterRef.name")
@AdditionalSelectableField(jsonPath = ".status.serviceName")
public final class SerfService extends CustomResource<SerfServiceSpec, SerfServiceStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;
}
