package io.kserf.operator.agents.connection;

/**
 * An agent's RPC endpoint.
 *
 * @param name its name in the cluster, which is its node's
 * @param rpcAddress {@code HOST:PORT}, IPv6 in brackets
 * @param podUid distinguishes the pod from earlier ones on the node
 * @param tls whether its RPC port uses TLS
 */
public record AgentEndpoint(String name, String rpcAddress, String podUid, boolean tls) {}
