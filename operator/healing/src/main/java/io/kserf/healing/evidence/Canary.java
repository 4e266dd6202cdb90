package io.kserf.healing.evidence;

/**
 * The idle pod of a node, which runs and is not being deleted.
 *
 * @param address the pod's IP address with the port for probes
 * @param host the gossip address of the pod's node
 * @param echo the pod's IP address with the port that echoes requests
 * @param kubeProxy the address at which the node's kube-proxy reports its health by default
 */
public record Canary(
    String node, String uid, String address, String host, String echo, String kubeProxy) {}
