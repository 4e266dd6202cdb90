package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.SecretRef;
import java.util.regex.Pattern;

/** A request to a service that can do what Kubernetes cannot, such as turn a machine off. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record HealingWebhook(
    @JsonPropertyDescription(
            "The URL to which the operator POSTs a CloudEvent. A 2xx answer means done,"
                + " except 202, which means still in progress. After 202 or a non-2xx answer the"
                + " operator sends the request again, with the same webhook-id.")
        @Required
        @Size(max = 1024)
        @ValidationRule(
            value =
                "isURL(self) && size(url(self).getHostname()) > 0 && (url(self).getScheme() =="
                    + " 'https' || (url(self).getScheme() == 'http' && url(self).getHostname() in"
                    + " ['127.0.0.1', 'localhost', '::1']))",
            message =
                "webhook.url takes https://HOST/PATH: without TLS anybody on the path could change the request. http is allowed only for the operator's own host, such as http://127.0.0.1:8080")
        String url,
    @JsonPropertyDescription(
            "A Secret whose key hmac, of at least 32 bytes, signs every request. If the"
                + " server's certificate comes from your own CA, add that as ca.crt: it replaces"
                + " the public CAs.")
        @Required
        SecretRef secretRef)
    implements HealingStep.Action, Fence.Method {
  private static final Pattern HOST =
      Pattern.compile("^[^:]*://(?:[^/?#]*@)?(\\[[^\\]]*]|[^/?#:]*).*$");

  /** Shows only the host, because the rest of the URL may contain a token. */
  @Override
  public String title() {
    return "webhook " + HOST.matcher(url).replaceFirst("$1");
  }
}
