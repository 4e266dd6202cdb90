package io.kserf.operator.common.agents;

/**
 * An agent's RPC endpoint.
 *
 * @param name the agent's member name, which is the name of its node
 * @param rpcAddress {@code HOST:PORT}, with IPv6 addresses in brackets
 * @param podUid distinguishes the pod from earlier pods on the node
 * @param tls whether the RPC port uses TLS
 */
public record AgentEndpoint(String name, String rpcAddress, String podUid, boolean tls) {}
