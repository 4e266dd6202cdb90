package io.kserf.operator.kubernetes;

import io.kserf.operator.common.agents.AgentTimeouts;
import java.time.Duration;
import java.util.Set;

/**
 * The operator properties that the reconcilers need.
 *
 * @param agentImage the agent image for SerfClusters that do not name one
 * @param version the operator's version, which is the tag of its release's images
 * @param instance the operator's name in Kubernetes Events
 * @param resync how often a cluster is reconciled when nothing changes
 * @param mountDelay how long a kubelet may take to update a changed Secret in its pods
 * @param keyPatience how long a key rotation may make no progress before it is rolled back
 * @param namespaces the namespaces that the operator watches; all if empty
 */
public record OperatorSettings(
    String agentImage,
    String version,
    String instance,
    Duration resync,
    Duration mountDelay,
    Duration keyPatience,
    Set<String> namespaces,
    AgentTimeouts agentTimeouts) {}
