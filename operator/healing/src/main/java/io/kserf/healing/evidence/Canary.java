package io.kserf.healing.evidence;

/**
 * The idle pod of a node, which runs and is not being deleted.
 *
 * @param address the pod's IP address with the port for probes
 * @param host the gossip address of the pod's node
 */
public record Canary(String node, String uid, String address, String host) {}
