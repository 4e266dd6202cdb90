package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonProperty;

/** What the operator concludes about a node. Only {@link #NODE_DOWN} allows steps. */
public enum Diagnosis {
  /** Its member is alive, or it has no member and its kubelet works. */
  @JsonProperty("Healthy")
  HEALTHY,

  /** Members get no answer from its machine, but have not declared it failed. */
  @JsonProperty("Unreachable")
  UNREACHABLE,

  /** It may be down, but required evidence is missing or old. */
  @JsonProperty("Unconfirmed")
  UNCONFIRMED,

  /** Its agent has left and its kubelet is silent, for less than {@code evidence.rebootTimeout}. */
  @JsonProperty("Rebooting")
  REBOOTING,

  /** Its agent has failed, but its kubelet or its machine is alive. */
  @JsonProperty("AgentDown")
  AGENT_DOWN,

  /** Some agents, or the operator, reach it and others do not. */
  @JsonProperty("Partitioned")
  PARTITIONED,

  /** All required evidence says that it is down. */
  @JsonProperty("NodeDown")
  NODE_DOWN,

  /** Too few agents answer the operator, or the API server does not answer. */
  @JsonProperty("InsufficientData")
  INSUFFICIENT_DATA
}
