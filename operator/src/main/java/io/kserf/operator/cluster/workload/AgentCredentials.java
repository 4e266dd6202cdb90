package io.kserf.operator.cluster.workload;

import io.kserf.operator.cluster.encryption.GossipKeyring;
import io.kserf.operator.common.resources.Problem;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The credentials that an agent starts with.
 *
 * @param token the RPC token
 * @param keyring empty if gossip is not encrypted, or if there is a problem
 * @param problem why a required keyring is missing
 */
public record AgentCredentials(
    String token, Optional<GossipKeyring> keyring, Optional<Problem> problem) {
  private static final String HMAC = "HmacSHA256";

  /**
   * The read-only RPC token. It is derived from the full token, so it needs no state and changes
   * with that token. The full token cannot be computed from it.
   */
  String readToken() {
    try {
      var mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(token.getBytes(StandardCharsets.UTF_8), HMAC));
      var derived = mac.doFinal("kserf read token".getBytes(StandardCharsets.UTF_8));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(derived);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has " + HMAC, e);
    }
  }

  @Override
  public String toString() {
    return "Credentials[" + keyring + ", " + problem + "]";
  }
}
