package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The operator's conclusion about a node. Only {@link #DEGRADED} and {@link #NODE_DOWN} allow
 * steps.
 */
public enum Diagnosis {
  /** The node's member is alive, or the node has no member and its kubelet works. */
  @JsonProperty("Healthy")
  HEALTHY,

  /** Members get no answer from the machine, but have not declared its member failed. */
  @JsonProperty("Unreachable")
  UNREACHABLE,

  /** The node may be down, but required evidence is missing or outdated. */
  @JsonProperty("Unconfirmed")
  UNCONFIRMED,

  /**
   * The agent has left, and the kubelet has been silent for less than {@code
   * evidence.rebootTimeout}.
   */
  @JsonProperty("Rebooting")
  REBOOTING,

  /** The agent has failed, but the kubelet or the machine is alive. */
  @JsonProperty("AgentDown")
  AGENT_DOWN,

  /** Some agents, or the operator, can reach the node and others cannot. */
  @JsonProperty("Partitioned")
  PARTITIONED,

  /** The node is alive, but works only in part. */
  @JsonProperty("Degraded")
  DEGRADED,

  /** All required evidence shows that the node is down. */
  @JsonProperty("NodeDown")
  NODE_DOWN,

  /** Too few agents answer the operator, or the API server does not answer. */
  @JsonProperty("InsufficientData")
  INSUFFICIENT_DATA
}
