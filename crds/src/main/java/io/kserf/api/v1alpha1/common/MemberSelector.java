package io.kserf.api.v1alpha1.common;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/**
 * Selects members of a cluster. Both conditions must hold; an empty selector selects all members.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record MemberSelector(
    @JsonPropertyDescription(
            "Tags that a member must have. Each value is a regular expression in Go's"
                + " syntax that must match the whole tag: prod does not match preprod.")
        @Size(max = 16)
        @ValidationRule(
            value = "self.all(key, size(key) > 0 && size(key) <= 128)",
            message = "the name of a tag has 1 to 128 characters")
        // With nested repetition counts, an expression of a few bytes can need gigabytes of memory
        // to compile.
        @ValidationRule(
            value = "self.all(key, !self[key].contains('{'))",
            message =
                "expressions for tags take no repetition counts: write aaa or a+ instead of a{3}")
        Map<String, @Size(max = 256) String> tags,
    @JsonPropertyDescription(
            "Names of the selected members. In events and queries the list counts towards"
                + " the size limit: use a tag instead of many names.")
        @Size(max = 32)
        List<@Size(min = 1, max = 128) String> names) {

  public static final MemberSelector ALL = new MemberSelector(Map.of(), List.of());

  public MemberSelector {
    tags = ImmutableCopies.of(tags);
    names = ImmutableCopies.of(names);
  }

  /** Whether all members are selected. */
  public boolean matchesAll() {
    return tags.isEmpty() && names.isEmpty();
  }
}
