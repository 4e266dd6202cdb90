package io.kserf.node;

import io.kserf.swim.Keyring;

/**
 * The label and the keys that the members of a cluster share.
 *
 * @param label empty if the cluster has no label
 * @param keyring disabled if the cluster is not encrypted
 */
public record GossipCredentials(String label, Keyring keyring) {
  /** Returns the fingerprint of the primary key. */
  public String primaryFingerprint() {
    return Keyring.fingerprint(keyring.primary());
  }
}
