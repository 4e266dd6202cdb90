package io.kserf.serf.query;

import com.google.re2j.PatternSyntaxException;
import io.kserf.serf.SerfMember;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.QueryFilter;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.runtime.TokenBucket;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Checks whether a query targets a member, which requires all of its filters to match. */
public final class QueryMatcher {
  /**
   * The step budget for the expressions of one query. It is enough to match a 1,000-character
   * expression against an 80-character tag. Anything larger is treated as an attack.
   */
  static final int MAX_STEPS = 100_000;

  /** The step budget for the expressions of all queries together. */
  static final int STEPS_PER_SECOND = 1_000_000;

  /** Compiling an expression takes as long as searching this many characters. */
  private static final int COMPILATION_STEPS = 16;

  private final SerfContext context;
  private final Supplier<Map<String, String>> tags;
  private final TokenBucket budget;

  public QueryMatcher(SerfContext context, Supplier<Map<String, String>> tags) {
    this.context = context;
    this.tags = tags;
    this.budget = new TokenBucket(STEPS_PER_SECOND, context.nowNanos());
  }

  /** A query with a malformed filter targets no member. */
  boolean isForThisMember(QueryMessage query) {
    long stepsOfQuery = 0;
    for (byte[] encoded : filtersOf(query)) {
      QueryFilter filter;
      try {
        filter = QueryFilter.decode(encoded);
      } catch (MalformedMessageException e) {
        context.malformed(Log.Level.WARN, e);
        return false;
      }
      long steps = stepsOf(filter);
      stepsOfQuery += steps;
      if (stepsOfQuery > MAX_STEPS || !takeBudget(steps)) {
        context.reject(() -> "serf: Ignored a query whose regular expressions take too much time");
        return false;
      }
      if (!compile(filter).test(context.self(), tags.get())) {
        return false;
      }
    }
    return true;
  }

  private static List<byte[]> filtersOf(QueryMessage query) {
    return Objects.requireNonNullElse(query.filters(), List.of());
  }

  /** Returns an upper bound of the steps that a filter takes. A malformed expression takes none. */
  private long stepsOf(QueryFilter filter) {
    try {
      return filter instanceof QueryFilter.Tag(var tag, var expression)
          ? BoundedRegex.size(expression)
              * (COMPILATION_STEPS + tags.get().getOrDefault(tag, "").length())
          : 0;
    } catch (PatternSyntaxException e) {
      return 0;
    }
  }

  private boolean takeBudget(long steps) {
    long now = context.nowNanos();
    if (steps > 0 && !budget.hasAny(now)) {
      return false;
    }
    budget.spend((int) steps, now);
    return true;
  }

  /** Returns a test of whether a local query targets a member, based on the member's known tags. */
  Predicate<SerfMember> forMembers(QueryMessage query) {
    var tests = filtersOf(query).stream().map(QueryFilter::decode).map(this::compile).toList();
    return member -> tests.stream().allMatch(test -> test.test(member.name(), member.tags()));
  }

  /** Returns a test of a member's name and tags. */
  private BiPredicate<String, Map<String, String>> compile(QueryFilter filter) {
    return switch (filter) {
      case QueryFilter.Nodes(var names) -> (name, _) -> names.contains(name);
      case QueryFilter.Tag(var tag, var expression) -> compile(tag, expression);
    };
  }

  private BiPredicate<String, Map<String, String>> compile(String tag, String expression) {
    try {
      var pattern = BoundedRegex.compile(expression);
      return (_, memberTags) -> pattern.matcher(memberTags.getOrDefault(tag, "")).find();
    } catch (PatternSyntaxException e) {
      context.reject(
          () ->
              "serf: failed to compile filter regex (%s): %s"
                  .formatted(expression, e.getMessage()));
      return (_, _) -> false;
    }
  }
}
