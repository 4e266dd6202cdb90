package io.kserf.api.v1alpha1.messages;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.CelRules;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.MemberSelector;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The query to send. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self == oldSelf",
    message = "a SerfQuery is sent once, so its spec cannot change: create a copy to send it again")
@ValidationRule(value = MessageSpec.ONE_PAYLOAD, message = MessageSpec.ONE_PAYLOAD_ADVICE)
@ValidationRule(
    value = MessageSpec.FITS_PODS_OR + MessageSpec.FITS_QUERY,
    message = MessageSpec.QUERY_LIMITS + MessageSpec.SIZE_ADVICE)
@ValidationRule(value = MessageSpec.SMALL_SELECTOR, message = MessageSpec.SMALL_SELECTOR_ADVICE)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record SerfQuerySpec(
    @JsonPropertyDescription("The cluster that the query goes to.") @Required ClusterRef clusterRef,
    @JsonPropertyDescription(
            "The query's name, as handlers see it. Names that begin with _serf_ are Serf's own.")
        @Required
        @Size(min = 1, max = 512)
        @ValidationRule(
            value = "!self.startsWith('_serf_')",
            message = "names that begin with _serf_ are Serf's own: choose another name")
        String name,
    @JsonPropertyDescription(
            "The payload as text, of at most 16 KiB. In the namespace of the SerfCluster, the query is gossiped, and its name, payload and memberSelector may have 1024 bytes together.")
        @Size(max = MessageSpec.MAX_VALIDATED_CHARS)
        @Nullable String payload,
    @JsonPropertyDescription("The payload in base64, for binary data.")
        @Size(max = MessageSpec.MAX_VALIDATED_CHARS)
        @ValidationRule(
            value = "self.matches('" + MessageSpec.BASE64 + "')",
            message = MessageSpec.BASE64_ADVICE)
        @Nullable String payloadBase64,
    @JsonPropertyDescription(
            "A ConfigMap or Secret that holds the payload. It is read when the query is sent.")
        @Nullable PayloadFrom payloadFrom,
    @JsonPropertyDescription(
            "Which members, and the pods on their nodes, get the query. If empty, all members get it.")
        @Default("{}")
        MemberSelector memberSelector,
    @JsonPropertyDescription(
            "How long to wait for responses, such as 5s or 2m, at most 1h. If not set, members"
                + " have Serf's default timeout, which is a few seconds and depends on the cluster"
                + " size, and pods have 10s.")
        @Size(max = 16)
        @ValidationRule(
            value =
                CelRules.IS_DURATION
                    + " && duration(self) > duration('0s') && duration(self) <= duration('1h')",
            message = "timeout takes a duration such as 5s, 90s or 2m, more than 0s, at most 1h")
        @Nullable String timeout,
    @JsonPropertyDescription(
            "How many other members relay a copy of each response, for networks that lose"
                + " packets. Default: 0.")
        @Default("0")
        @Min(0)
        @Max(10)
        @Nullable Integer relayFactor,
    @JsonPropertyDescription(
            "How long after its creation the query may still be sent, at most 24h. After that time it fails. Default: 5m.")
        @Default(MessageSpec.DEFAULT_DEADLINE)
        @Size(max = 16)
        @ValidationRule(value = MessageSpec.IS_DEADLINE, message = MessageSpec.DEADLINE_ADVICE)
        String expireAfter,
    @JsonPropertyDescription(
            "How long to keep this object after the query has finished, such as 30s, 10m or"
                + " 1h30m. If not set, the object is kept. Do not set it if Flux or Argo CD applies"
                + " the object, because they would recreate it and send the query again.")
        @Size(max = 16)
        @ValidationRule(
            value = CelRules.IS_DURATION,
            message = "ttlAfterFinished takes a duration such as 30s, 10m or 1h30m")
        @Nullable String ttlAfterFinished)
    implements MessageSpec {

  public SerfQuerySpec {
    memberSelector = Objects.requireNonNullElse(memberSelector, MemberSelector.ALL);
    expireAfter = Objects.requireNonNullElse(expireAfter, MessageSpec.DEFAULT_DEADLINE);
    relayFactor = Objects.requireNonNullElse(relayFactor, 0);
  }
}
