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
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Checks whether a query is for a member: all its filters must match. */
public final class QueryMatcher {
  /**
   * Steps that the expressions of one query may take: enough for an expression of a thousand
   * characters and a tag of eighty. More is an attempt to overload this member.
   */
  static final int MAX_STEPS = 100_000;

  /** Steps that the expressions of all queries may take in a second. */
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

  boolean isForThisMember(QueryMessage query) {
    List<byte[]> filters = query.filters();
    if (filters == null) {
      return true;
    }
    long stepsOfQuery = 0;
    for (byte[] encoded : filters) {
      Optional<QueryFilter> filter = decode(encoded);
      if (filter.isEmpty()) {
        return false;
      }
      long steps = stepsOf(filter.get());
      stepsOfQuery += steps;
      if (stepsOfQuery > MAX_STEPS || !takeBudget(steps)) {
        context.reject(() -> "serf: ignored a query: its regular expressions take too much time");
        return false;
      }
      if (!test(filter.get()).passes(context.self(), tags)) {
        return false;
      }
    }
    return true;
  }

  /** The most steps that a filter takes. A malformed expression takes none. */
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

  /** Whether a query is for another member, by the tags that are known here. */
  Predicate<SerfMember> forMembers(QueryMessage query) {
    List<byte[]> filters = query.filters();
    List<Test> tests =
        filters == null ? List.of() : filters.stream().map(this::testOrNone).toList();
    return member -> tests.stream().allMatch(test -> test.passes(member.name(), member::tags));
  }

  /** One filter, which can be applied to many members. */
  private interface Test {
    boolean passes(String name, Supplier<Map<String, String>> tags);
  }

  /** Logs a malformed filter and returns empty for it. */
  private Optional<QueryFilter> decode(byte[] filter) {
    try {
      return Optional.of(QueryFilter.decode(filter));
    } catch (MalformedMessageException e) {
      context.malformed(Log.Level.WARN, e);
      return Optional.empty();
    }
  }

  /** A malformed filter matches no member. */
  private Test testOrNone(byte[] filter) {
    return decode(filter).map(this::test).orElse((name, memberTags) -> false);
  }

  private Test test(QueryFilter filter) {
    return switch (filter) {
      case QueryFilter.Nodes(var names) -> (name, memberTags) -> names.contains(name);
      case QueryFilter.Tag(var tag, var expression) -> test(tag, expression);
    };
  }

  /** Uses RE2, as Serf does: the search time is linear in the input for every expression. */
  private Test test(String tag, String expression) {
    try {
      var pattern = BoundedRegex.compile(expression);
      return (name, memberTags) -> pattern.matcher(memberTags.get().getOrDefault(tag, "")).find();
    } catch (PatternSyntaxException e) {
      context.reject(
          () ->
              "serf: failed to compile filter regex (%s): %s"
                  .formatted(expression, e.getMessage()));
      return (name, memberTags) -> false;
    }
  }
}
