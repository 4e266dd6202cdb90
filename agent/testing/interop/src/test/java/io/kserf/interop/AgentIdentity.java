package io.kserf.interop;

import java.util.Map;

/**
 * A member's name, address, tags and key.
 *
 * @param encryptKey base64, or empty for an unencrypted cluster
 */
record AgentIdentity(
    String name, HostAddress hostAddress, Map<String, String> tags, String encryptKey) {
  String address() {
    return hostAddress.address();
  }
}
