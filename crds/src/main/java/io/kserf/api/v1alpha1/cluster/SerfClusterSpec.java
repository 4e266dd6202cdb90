package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.CelRules;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.api.v1alpha1.common.Toleration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The desired cluster. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "has(self.spectate) == has(oldSelf.spectate)",
    message =
        "spec.spectate can be neither added nor removed: create another SerfCluster, and delete this"
            + " one")
@ValidationRule(
    value =
        "!has(self.spectate) || !has(self.failureTimeout) && !has(self.tags) && !has(self.nodeLabelsAsTags)"
            + " && !has(self.packetSize) && !has(self.agent.image) && !has(self.agent.handlers) && !has(self.agent.tls) && !has(self.agent.podTemplate)",
    message =
        "a SerfCluster with spec.spectate has no agents: leave out spec.agent, failureTimeout, packetSize, tags and"
            + " nodeLabelsAsTags")
@ValidationRule(
    value = "!has(self.spectate) || !has(self.seeds.additional)",
    message =
        "the members of a cluster with spec.spectate are listed in spectate.seeds: leave out spec.seeds")
@ValidationRule(
    value =
        "!has(self.spectate) || self.encryption.mode == 'Managed' && !has(self.encryption.rotation)",
    message =
        "the keys of a cluster with spec.spectate come from spectate.secretRef: leave out"
            + " spec.encryption")
@ValidationRule(
    value = "!has(self.spectate) || !self.reloader.enabled",
    message = "a SerfCluster with spec.spectate runs no pods: leave out spec.reloader")
@RecordBuilder
public record SerfClusterSpec(
    @JsonPropertyDescription(
            "Timing of gossip and failure detection. Serf's presets: LAN for one data center,"
                + " WAN across data centers, Local for one machine. Fast is for up to about 50 nodes"
                + " on one reliable network: it detects a crash within 1 s, but raises more false"
                + " alarms. Default: LAN.")
        @Default("LAN")
        Profile profile,
    @JsonPropertyDescription(
            "How long a member must be silent before it is declared Failed, such as 5s or 1m."
                + " Set it above the longest time for which your nodes can pause or disconnect. A"
                + " member whose agent has exited fails sooner. A change restarts the agents."
                + " Default: 5s for profile LAN, 25s for WAN, 4s for Local, 800ms for Fast.")
        @Size(max = 16)
        @ValidationRule(
            value =
                CelRules.IS_DURATION
                    + " && duration(self) > duration('0s') && duration(self) <= duration('1h')",
            message =
                "failureTimeout takes a duration such as 5s, 90s or 2m, more than 0s, at most 1h")
        @Nullable String failureTimeout,
    @JsonPropertyDescription(
            "The maximum UDP payload of gossip packets, in bytes. Set it if the path between nodes drops large packets: use the path MTU minus 28 for IPv4, or minus 48 for IPv6. A change restarts the agents. Default: about 1400, as in Serf.")
        @Min(1100)
        @Max(1400)
        @Nullable Integer packetSize,
    @JsonPropertyDescription(
            "The ports that each agent opens on its node. Two SerfClusters that share a node need"
                + " different ports.")
        @Default("{}")
        Ports ports,
    @JsonPropertyDescription(
            "Selects the nodes that run an agent. Defaults to all Linux nodes. An empty"
                + " selector selects all nodes.")
        @Default(
            """
            {"matchLabels": {"kubernetes.io/os": "linux"}}""")
        LabelSelector nodeSelector,
    @JsonPropertyDescription(
            "Taints that the agents tolerate. If not set, they tolerate every taint, so"
                + " that they keep running on a node that has a problem.")
        @Default(
            """
            [{"operator": "Exists"}]""")
        @Size(max = 32)
        @JsonInclude(JsonInclude.Include.ALWAYS)
        List<Toleration> tolerations,
    @JsonPropertyDescription(
            "Tags that every agent gets. Changes take effect without a restart. The operator"
                + " removes tags that come neither from here nor from nodeLabelsAsTags. Serf's limit"
                + " for all tags of a member is 512 bytes.")
        @Size(max = 32)
        @ValidationRule(
            value = "self.all(key, size(key) > 0 && size(key) <= 128)",
            message = "the name of a tag has 1 to 128 characters")
        @ValidationRule(
            value = "self.map(key, bytes(key).size() + bytes(self[key]).size() + 2).sum() <= 500",
            message =
                "tags are too large: Serf's limit for all tags of a member is 512 bytes with their"
                    + " encoding, so keep names and values under 500 bytes together")
        Map<String, @Size(max = 500) String> tags,
    @JsonPropertyDescription(
            "Node labels, such as topology.kubernetes.io/zone, that each agent gets as"
                + " tags of the same name. If a node lacks a label, its agent lacks the tag.")
        @Size(max = 16)
        List<@Size(min = 1, max = 317) String> nodeLabelsAsTags,
    @JsonPropertyDescription("How gossip is encrypted.") @Default("{}") Encryption encryption,
    @JsonPropertyDescription("The members that agents join when they start.") @Default("{}")
        Seeds seeds,
    @JsonPropertyDescription("How the agents run.") @Default("{}") AgentSettings agent,
    @JsonPropertyDescription(
            "The process beside each agent that SerfHandlers with spec.reload need. A change does not restart the agents.")
        @Default("{}")
        Reloader reloader,
    @JsonPropertyDescription(
            "The namespaces whose SerfHandlers, SerfEvents and SerfQueries may refer to this SerfCluster. Pods in these namespaces can learn all members and receive all gossiped events. The namespace of the SerfCluster is always allowed.")
        @Default("{}")
        AllowedNamespaces allowedNamespaces,
    @JsonPropertyDescription(
            "The namespaces whose SerfServices may refer to this SerfCluster, regardless of allowedNamespaces. A SerfService can expose any port of any member, so allow only namespaces that you would trust to write EndpointSlices. If a namespace is no longer allowed, its endpoints are removed within about 30 seconds. The namespace of the SerfCluster is always allowed.")
        @Default("{}")
        AllowedNamespaces allowedServiceNamespaces,
    @JsonPropertyDescription(
            "If true, the operator does not change the objects of this SerfCluster or the keys"
                + " and tags of its members, and does not join agents. The agents continue to run,"
                + " and the status is still updated. Default: false.")
        @Default("false")
        boolean suspend,
    @JsonPropertyDescription(
            "Makes this SerfCluster represent a Serf, Consul or Nomad cluster that runs"
                + " elsewhere. The operator runs no agents. It follows the cluster without joining"
                + " it, to provide the status and SerfServices.")
        @Nullable Spectate spectate) {

  public SerfClusterSpec {
    profile = Objects.requireNonNullElse(profile, Profile.LAN);
    ports = Objects.requireNonNullElse(ports, Ports.DEFAULT);
    nodeSelector = Objects.requireNonNullElse(nodeSelector, LabelSelector.LINUX);
    tolerations =
        List.copyOf(Objects.requireNonNullElse(tolerations, List.of(Toleration.EVERYTHING)));
    tags = ImmutableCopies.of(tags);
    nodeLabelsAsTags = ImmutableCopies.of(nodeLabelsAsTags);
    encryption = Objects.requireNonNullElse(encryption, Encryption.MANAGED);
    seeds = Objects.requireNonNullElse(seeds, Seeds.DEFAULT);
    agent = Objects.requireNonNullElse(agent, AgentSettings.DEFAULT);
    reloader = Objects.requireNonNullElse(reloader, Reloader.DEFAULT);
    allowedNamespaces = Objects.requireNonNullElse(allowedNamespaces, AllowedNamespaces.SAME);
    allowedServiceNamespaces =
        Objects.requireNonNullElse(allowedServiceNamespaces, AllowedNamespaces.SAME);
  }

  /** The values of an empty spec. */
  public static SerfClusterSpec defaults() {
    return new SerfClusterSpec(
        Profile.LAN,
        null,
        null,
        Ports.DEFAULT,
        LabelSelector.LINUX,
        List.of(Toleration.EVERYTHING),
        Map.of(),
        List.of(),
        Encryption.MANAGED,
        Seeds.DEFAULT,
        AgentSettings.DEFAULT,
        Reloader.DEFAULT,
        AllowedNamespaces.SAME,
        AllowedNamespaces.SAME,
        false,
        null);
  }
}
