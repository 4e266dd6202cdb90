package io.kserf.node;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The replies to a query, in order of arrival. The collections are immutable, and the byte arrays
 * must not be modified.
 *
 * @param acks the names of the members that acknowledged the query; empty unless acks were
 *     requested
 * @param responses the response of each member, by member name
 */
public record QueryResult(Set<String> acks, Map<String, byte[]> responses) {

  public QueryResult {
    acks = Collections.unmodifiableSet(new LinkedHashSet<>(acks));
    responses = Collections.unmodifiableMap(new LinkedHashMap<>(responses));
  }

  static QueryResult of(List<QueryReply> replies) {
    var acks = new LinkedHashSet<String>();
    var responses = new LinkedHashMap<String, byte[]>();
    for (QueryReply reply : replies) {
      switch (reply) {
        case QueryReply.Ack(var from) -> acks.add(from);
        case QueryReply.Response(var from, var payload) -> responses.put(from, payload);
      }
    }
    return new QueryResult(acks, responses);
  }

  /** Returns the responses decoded as UTF-8. */
  public Map<String, String> texts() {
    var texts = new LinkedHashMap<String, String>();
    responses.forEach(
        (from, payload) -> texts.put(from, new QueryReply.Response(from, payload).text()));
    return Collections.unmodifiableMap(texts);
  }
}
