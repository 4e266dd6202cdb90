package io.kserf.healing.evidence;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The evidence of one pass that is about no single node. Immutable.
 *
 * @param observedAt when the agents' reports were read
 * @param lostElsewhere the Nodes that are not selected and whose members are lost
 * @param agents the number of agents in the cluster
 * @param insufficientData why no node can be diagnosed; empty if diagnoses are possible
 * @param hasLeaseReadFailed whether the Leases of the suspect nodes cannot be read in time
 * @param kubeletsReachApiServer false if most live nodes have missed a renewal of their Leases
 * @param hasProbed whether the first probe of the machines has ended. Before that, a silent port is
 *     no evidence
 * @param hasLeavingNodes whether any machine is probed because its member has just left
 * @param podNetwork the result of the probes of canaries
 */
public record ClusterEvidence(
    Instant observedAt,
    Set<String> lostElsewhere,
    int agents,
    Optional<String> insufficientData,
    boolean hasLeaseReadFailed,
    boolean kubeletsReachApiServer,
    boolean hasProbed,
    boolean hasLeavingNodes,
    PodNetworkMonitor.Result podNetwork) {}
