package io.kserf.api.v1alpha1.common;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Selects the events or queries that a handler receives. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "!has(self.name) || self.type in ['User', 'Query']",
    message = "only the types User and Query have a name")
public record EventFilter(
    @JsonPropertyDescription("The type: a user event, a query, or a change of a member.") @Required
        Type type,
    @JsonPropertyDescription(
            "The name of the user event or query, without a comma. If not set, all names match.")
        @Size(max = 122)
        @Pattern("^[^,]+$")
        @Nullable String name) {

  /** Serf's event types. */
  public enum Type {
    @JsonProperty("User")
    USER,
    @JsonProperty("Query")
    QUERY,
    @JsonProperty("MemberJoin")
    MEMBER_JOIN,
    @JsonProperty("MemberLeave")
    MEMBER_LEAVE,
    @JsonProperty("MemberFailed")
    MEMBER_FAILED,
    @JsonProperty("MemberUpdate")
    MEMBER_UPDATE,
    @JsonProperty("MemberReap")
    MEMBER_REAP
  }

  /** Whether a user event or query is selected. */
  public boolean matches(Type messageType, String messageName) {
    return type == messageType && (name == null || name.equals(messageName));
  }

  /** Returns this filter in Serf's syntax, such as {@code user:deploy} or {@code member-failed}. */
  public String toSerfSyntax() {
    return type.name().toLowerCase(Locale.ROOT).replace('_', '-')
        + (name == null ? "" : ":" + name);
  }
}
