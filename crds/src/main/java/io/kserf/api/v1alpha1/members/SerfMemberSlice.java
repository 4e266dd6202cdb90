package io.kserf.api.v1alpha1.members;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.List;

/** A part of a cluster's members. Written by the operator only. */
@Group("kserf.io")
@Version("v1alpha1")
@ShortNames("sms")
@Categories("kserf")
@JsonClassDescription(
    "Up to 100 members of the SerfCluster that the label kserf.io/cluster names. Only"
        + " the operator writes this object, and it reverts changes by others.")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".metadata.labels.kserf\\.io/cluster")
// If a path matches several values, a column shows only the first.
@AdditionalPrinterColumn(name = "First Member", jsonPath = ".members[0].name")
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class SerfMemberSlice extends CustomResource<Void, Void> implements Namespaced {
  private static final long serialVersionUID = 1L;

  /** How many members a slice holds. */
  public static final int CAPACITY = 100;

  /** Names the SerfCluster that a slice belongs to. */
  public static final String CLUSTER_LABEL = "kserf.io/cluster";

  @JsonPropertyDescription("Members, sorted by name.")
  @Size(max = CAPACITY)
  private List<ObservedMember> members = List.of();

  public List<ObservedMember> getMembers() {
    return members;
  }

  public void setMembers(List<ObservedMember> members) {
    this.members = ImmutableCopies.of(members);
  }
}
