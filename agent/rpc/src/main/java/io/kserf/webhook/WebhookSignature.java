package io.kserf.webhook;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests according to the <a href="https://www.standardwebhooks.com">Standard Webhooks</a>
 * specification, with an HMAC-SHA256 of the ID, the time and the body.
 */
public final class WebhookSignature {
  private static final String ALGORITHM = "HmacSHA256";

  private WebhookSignature() {}

  /**
   * Returns the three headers of a signed request, by name.
   *
   * @param key must not be empty
   * @param id must be the same for all retries of a message
   * @param now the wall clock time, because the receiver rejects old requests
   */
  public static Map<String, String> headers(byte[] key, String id, Instant now, byte[] body) {
    String seconds = Long.toString(now.getEpochSecond());
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      mac.update((id + "." + seconds + ".").getBytes(StandardCharsets.UTF_8));
      String signature = "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
      return Map.of("webhook-id", id, "webhook-timestamp", seconds, "webhook-signature", signature);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has HMAC-SHA256", e);
    }
  }
}
