package io.kserf.api.v1alpha1.messages;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.CelRules;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.MemberSelector;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The event to send. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self == oldSelf",
    message = "a SerfEvent is sent once, so its spec cannot change: create another SerfEvent")
@ValidationRule(value = MessageSpec.ONE_PAYLOAD, message = MessageSpec.ONE_PAYLOAD_ADVICE)
@ValidationRule(
    value =
        MessageSpec.FITS_PODS_OR + MessageSpec.SIZE + " <= " + MessageSpec.MAX_GOSSIPED_EVENT_BYTES,
    message = MessageSpec.EVENT_LIMITS + MessageSpec.SIZE_ADVICE)
@ValidationRule(value = MessageSpec.SMALL_SELECTOR, message = MessageSpec.SMALL_SELECTOR_ADVICE)
@ValidationRule(
    value =
        MessageSpec.MAY_BE_FOR_PODS
            + " || !has(self.memberSelector) || (!has(self.memberSelector.tags) && !has(self.memberSelector.names)) || "
            + MessageSpec.FITS_QUERY,
    message =
        "a gossiped event with its memberSelector may have 1024 bytes, since it travels as a query: name members by"
            + " a tag and not one by one")
@ValidationRule(
    value =
        "!self.name.startsWith('_serf_') || !has(self.memberSelector)"
            + " || (!has(self.memberSelector.tags) && !has(self.memberSelector.names))",
    message =
        "an event with a memberSelector travels as a query, and names that begin with _serf_ are Serf's own:"
            + " choose another name")
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record SerfEventSpec(
    @JsonPropertyDescription("The cluster that the event goes to.") @Required ClusterRef clusterRef,
    @JsonPropertyDescription("The user event's name, as handlers see it.")
        @Required
        @Size(min = 1, max = 512)
        String name,
    @JsonPropertyDescription(
            "The payload as text, of at most 16 KiB. In the namespace of the SerfCluster, the event is gossiped, and its name and payload may have 512 bytes together.")
        @Size(max = MessageSpec.MAX_VALIDATED_CHARS)
        @Nullable String payload,
    @JsonPropertyDescription("The payload in base64, for binary data.")
        @Size(max = MessageSpec.MAX_VALIDATED_CHARS)
        @ValidationRule(
            value = "self.matches('" + MessageSpec.BASE64 + "')",
            message = MessageSpec.BASE64_ADVICE)
        @Nullable String payloadBase64,
    @JsonPropertyDescription(
            "A ConfigMap or Secret that holds the payload. It is read when the event is sent.")
        @Nullable PayloadFrom payloadFrom,
    @JsonPropertyDescription(
            "Which members, and the pods on their nodes, get the event. If empty, all members"
                + " get it. An event with a memberSelector is sent as a query: each matching member"
                + " acknowledges it, and gets it again if it does not. Members that run HashiCorp's"
                + " serf see a query of this name.")
        @Default("{}")
        MemberSelector memberSelector,
    @JsonPropertyDescription(
            "Whether handlers may skip this event if a newer event of the same name arrives within seconds. Default: false.")
        @Default("false")
        @Nullable Boolean coalesce,
    @JsonPropertyDescription(
            "How long after its creation the event may still be sent and reach pods, at most 24h. After that time it fails. Default: 5m.")
        @Default(MessageSpec.DEFAULT_DEADLINE)
        @Size(max = 16)
        @ValidationRule(value = MessageSpec.IS_DEADLINE, message = MessageSpec.DEADLINE_ADVICE)
        String expireAfter,
    @JsonPropertyDescription(
            "How long to keep this object after the event was sent or has failed, such as 30s,"
                + " 10m or 1h30m. If not set, the object is kept. Do not set it if Flux or Argo CD"
                + " applies the object, because they would recreate it and send the event again.")
        @Size(max = 16)
        @ValidationRule(
            value = CelRules.IS_DURATION,
            message = "ttlAfterFinished takes a duration such as 30s, 10m or 1h30m")
        @Nullable String ttlAfterFinished)
    implements MessageSpec {

  public SerfEventSpec {
    memberSelector = Objects.requireNonNullElse(memberSelector, MemberSelector.ALL);
    expireAfter = Objects.requireNonNullElse(expireAfter, MessageSpec.DEFAULT_DEADLINE);
    coalesce = Objects.requireNonNullElse(coalesce, false);
  }
}
