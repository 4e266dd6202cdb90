package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.api.v1alpha1.common.Toleration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;

/** Selects the nodes that run an agent. */
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record NodePlacement(
    @JsonPropertyDescription(
            "Selects the nodes that run an agent. Defaults to all Linux nodes. An empty"
                + " selector selects all nodes.")
        @Default(
            """
            {"matchLabels": {"kubernetes.io/os": "linux"}}""")
        LabelSelector selector,
    @JsonPropertyDescription(
            "Taints that the agents tolerate. If not set, they tolerate every taint, so"
                + " that they keep running on a node that has a problem.")
        @Default(
            """
            [{"operator": "Exists"}]""")
        @Size(max = 32)
        List<Toleration> tolerations) {

  public static final NodePlacement DEFAULT =
      new NodePlacement(LabelSelector.LINUX, List.of(Toleration.EVERYTHING));

  public NodePlacement {
    selector = Objects.requireNonNullElse(selector, LabelSelector.LINUX);
    tolerations =
        List.copyOf(Objects.requireNonNullElse(tolerations, List.of(Toleration.EVERYTHING)));
  }
}
