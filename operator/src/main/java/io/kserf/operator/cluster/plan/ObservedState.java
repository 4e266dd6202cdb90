package io.kserf.operator.cluster.plan;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.agents.AgentCommandExecutor;
import io.kserf.operator.agents.KeyringObservation;
import io.kserf.operator.agents.connection.BlockedPath;
import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.cluster.certificates.CertificateRotation.CertificateState;
import io.kserf.operator.cluster.encryption.KeyringState;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.workload.AgentCredentials;
import io.kserf.operator.cluster.workload.AgentPod;
import io.kserf.operator.cluster.workload.PodTemplateRevision;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.Problem;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The state of a cluster at one moment. All decisions follow from it.
 *
 * @param now in whole seconds, as Kubernetes writes times
 * @param watchedSince when the operator started to connect to the agents
 * @param agents the nodes, the pods and the reports of the agents
 * @param disputed members about which the agents have disagreed for a while
 * @param commandFailures failed commands to agents
 * @param scriptProblems failures of the agents' event handler scripts
 * @param blockedPaths broken network paths between members
 * @param keys the Secrets that hold the keys
 * @param encryptionAcknowledgements which agents have applied a change of the encryption stage
 * @param keyringObservation the keys that members report
 * @param certificates of agents and operator
 * @param conflictingObjects objects of other owners with names that the cluster needs
 * @param rejectedWrite why the API server rejects an object that the cluster should own
 * @param hostPortConflicts other pods that have a port of an agent, by node
 * @param knownMembers the members as they were last written to slices
 */
@RecordBuilder
public record ObservedState(
    SerfCluster cluster,
    Instant now,
    Instant watchedSince,
    AgentInventory agents,
    PodTemplateRevision template,
    SortedSet<String> disputed,
    List<AgentCommandExecutor.Failure> commandFailures,
    SortedMap<String, Problem> scriptProblems,
    List<BlockedPath> blockedPaths,
    AgentCredentials credentials,
    KeyringState keys,
    EncryptionAcknowledgements encryptionAcknowledgements,
    KeyringObservation keyringObservation,
    CertificateState certificates,
    List<HasMetadata> conflictingObjects,
    Optional<Problem> rejectedWrite,
    Optional<Problem> portConflict,
    SortedMap<String, Problem> hostPortConflicts,
    List<String> seeds,
    MemberList knownMembers) {

  /** How long agents may take to answer before they count as unreachable. */
  static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(8);

  /** The nodes that take part, sorted by name. */
  public Collection<ClusterNode> nodes() {
    return agents.nodes().nodes().values();
  }

  public Set<String> nodeNames() {
    return agents.nodes().nodes().keySet();
  }

  /** The pods of the agents, sorted by node. */
  public Collection<AgentPod> pods() {
    return agents.nodes().pods().values();
  }

  public AgentReports reports() {
    return agents.reports();
  }

  public ClusterView view() {
    return agents.view();
  }

  /** Whether agents have just started to disagree. */
  public boolean hasNewDisputes() {
    return !disputed.containsAll(view().disputed());
  }

  /** The known members, merged with the current view. */
  public MemberList mergeMembers() {
    return knownMembers.merge(view(), agents.nodes().metadata(), now);
  }

  /**
   * Whether the operator has just started to connect, so that missing answers are not yet
   * significant.
   */
  public boolean isConnecting() {
    return now.isBefore(watchedSince.plus(ANSWER_TIMEOUT));
  }

  /** Whether the members are unknown only because the operator is still connecting. */
  public boolean isUndecided() {
    return view().isUnknown() && isConnecting();
  }

  /**
   * Whether this spec has not been applied yet, so that objects and agents still reflect the
   * previous spec.
   */
  public boolean isSpecNew() {
    return cluster.getStatus() == null
        || !Objects.equals(
            cluster.getStatus().observedGeneration(), cluster.getMetadata().getGeneration());
  }

  /** Whether the agent was tried and has not answered for too long. */
  public boolean isUnresponsive(AgentReport report) {
    // In a very large cluster, it is normal that an agent has not been polled yet.
    return !report.answers()
        && report.problem() != null
        && report.since().plus(ANSWER_TIMEOUT).isBefore(now);
  }
}
