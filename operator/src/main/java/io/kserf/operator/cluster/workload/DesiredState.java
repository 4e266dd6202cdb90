package io.kserf.operator.cluster.workload;

import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.cluster.certificates.ClusterCertificates;
import java.util.List;

/**
 * All inputs from which the owned objects are built.
 *
 * @param image the agent image to use if the SerfCluster does not name one
 * @param seeds the result of {@link SeedList}
 */
public record DesiredState(
    SerfCluster cluster,
    String image,
    AgentCredentials credentials,
    ClusterCertificates certificates,
    List<String> seeds) {
  /** A value that changes with these inputs, but not with the SerfCluster's status. */
  List<Object> withoutStatus() {
    return List.of(cluster.getSpec(), image, credentials, certificates, seeds);
  }
}
