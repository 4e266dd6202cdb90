package io.kserf.operator.agents.membership;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.kserf.api.v1alpha1.common.MemberSelector;
import io.kserf.api.v1alpha1.members.ObservedMember;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Matches members against a {@link MemberSelector}, with Go's regular expressions, as agents do.
 */
public final class MemberMatcher {
  private final Map<String, Pattern> tags;
  private final Set<String> nodes;

  private MemberMatcher(Map<String, Pattern> tags, Set<String> nodes) {
    this.tags = tags;
    this.nodes = nodes;
  }

  /**
   * @throws IllegalArgumentException if an expression is invalid; the message names the tag
   */
  public static MemberMatcher of(MemberSelector target) {
    return new MemberMatcher(
        target.tags().entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    Map.Entry::getKey, tag -> pattern(tag.getKey(), tag.getValue()))),
        Set.copyOf(target.names()));
  }

  private static Pattern pattern(String tag, String expression) {
    try {
      return Pattern.compile(expression);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          "the expression for tag %s is not a valid regular expression: %s"
              .formatted(tag, e.getMessage()),
          e);
    }
  }

  /** As in Serf, a tag that the member lacks counts as an empty string. */
  public boolean matches(ObservedMember member) {
    return matches(member.name(), member.tags());
  }

  public boolean matches(String name, Map<String, String> memberTags) {
    return (nodes.isEmpty() || nodes.contains(name))
        && tags.entrySet().stream()
            .allMatch(tag -> tag.getValue().matches(memberTags.getOrDefault(tag.getKey(), "")));
  }
}
