package io.kserf.operator.cluster.members;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.kserf.api.v1alpha1.cluster.AllowedNamespaces;
import io.kserf.api.v1alpha1.cluster.Encryption;
import io.kserf.api.v1alpha1.cluster.Seeds;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatusBuilder;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberBuilder;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.cluster.certificates.ClusterCertificates;
import io.kserf.operator.cluster.encryption.GossipKeyring;
import io.kserf.operator.cluster.workload.AgentCredentials;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Values for tests. */
public final class SampleMembers {
  public static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  public static final String KEY = "AAAAAAAAAAAAAAAAAAAAAA==";
  public static final ClusterCertificates CERTIFICATES =
      ClusterCertificates.selfIssued(
          Optional.empty(), "agents.fleet.here.kserf.io", "", NOON, new SecureRandom());

  private SampleMembers() {}

  public static SerfCluster cluster(SerfClusterSpec spec) {
    var cluster = new SerfCluster();
    cluster.getMetadata().setName("fleet");
    cluster.getMetadata().setNamespace("here");
    cluster.getMetadata().setUid("uid-1");
    cluster.getMetadata().setGeneration(3L);
    cluster.getMetadata().setCreationTimestamp("2026-01-01T10:00:00Z");
    cluster.setSpec(spec);
    cluster.setStatus(
        SerfClusterStatusBuilder.builder(SerfClusterStatus.empty()).observedGeneration(3L).build());
    return cluster;
  }

  public static SerfCluster cluster() {
    return cluster(SerfClusterSpec.defaults());
  }

  public static SerfClusterSpec spec(
      Map<String, String> tags, List<String> nodeLabelsAsTags, Seeds seeds, Encryption encryption) {
    var defaults = SerfClusterSpec.defaults();
    return new SerfClusterSpec(
        defaults.profile(),
        defaults.failureTimeout(),
        defaults.packetSize(),
        defaults.ports(),
        defaults.nodeSelector(),
        defaults.tolerations(),
        tags,
        nodeLabelsAsTags,
        encryption,
        seeds,
        defaults.agent(),
        defaults.reloader(),
        AllowedNamespaces.SAME,
        AllowedNamespaces.SAME,
        false,
        null);
  }

  public static SerfClusterSpec tagged(Map<String, String> tags, String... nodeLabelsAsTags) {
    return spec(tags, List.of(nodeLabelsAsTags), Seeds.DEFAULT, Encryption.MANAGED);
  }

  public static SerfClusterSpec seeded(String... external) {
    return spec(Map.of(), List.of(), new Seeds(List.of(external), 5), Encryption.MANAGED);
  }

  public static Node node(String name, String address, UnaryOperator<NodeBuilder> change) {
    return change
        .apply(
            new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(Map.of("kubernetes.io/os", "linux"))
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .addNewAddress(address, "InternalIP")
                .endStatus())
        .build();
  }

  public static Node node(String name, String address) {
    return node(name, address, node -> node);
  }

  public static ObservedMember member(String name, ObservedMemberStatus status) {
    return member(name, status, NOON.minusSeconds(3600), null);
  }

  public static ObservedMember member(
      String name, ObservedMemberStatus status, Instant since, @Nullable Boolean external) {
    return ObservedMemberBuilder.builder()
        .name(name)
        .address(name + ":7946")
        .status(status)
        .lastTransitionTime(since)
        .external(external)
        .tags(Map.of())
        .build();
  }

  public static AgentCredentials credentials() {
    return new AgentCredentials(
        "token", Optional.of(new GossipKeyring(List.of(KEY))), Optional.empty());
  }
}
