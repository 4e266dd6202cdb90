package io.kserf.api.v1alpha1.common;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A reference from a namespaced resource to a SerfCluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ClusterRef(
    @JsonPropertyDescription(
            "The namespace of the SerfCluster. Default: the namespace of this object. A SerfCluster in another namespace must allow this namespace in its spec.allowedNamespaces or, for a SerfService, in its spec.allowedServiceNamespaces.")
        @Size(min = 1, max = 63)
        @ValidationRule(
            value = "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
            message = "clusterRef.namespace takes the name of a namespace, such as kserf-system")
        @Nullable String namespace,
    @JsonPropertyDescription("The name of the SerfCluster.") @Required @Size(min = 1, max = 63)
        String name) {

  /** Refers to a SerfCluster in the same namespace. */
  public static ClusterRef named(String name) {
    return new ClusterRef(null, name);
  }

  /** Resolves this reference, using the namespace of {@code referrer} as the default. */
  public NamespacedClusterRef from(HasMetadata referrer) {
    return new NamespacedClusterRef(
        Objects.requireNonNullElse(namespace, referrer.getMetadata().getNamespace()), name);
  }
}
