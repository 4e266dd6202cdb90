package io.kserf.operator.agents;

import io.kserf.operator.common.util.Listing;
import io.kserf.rpc.RpcKeys;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The responses of all members to a key operation.
 *
 * @param askedAt when the request was sent
 * @param nodes the number of members that were alive at that time
 * @param responses the number of members that responded
 * @param errors the number of members that responded with an error
 * @param holders the number of members that hold each base64 key; empty unless keys were listed
 * @param users the number of members that encrypt with each key; empty unless keys were listed
 * @param messages the message of each member that sent one
 */
public record KeyOperationResult(
    Instant askedAt,
    int nodes,
    int responses,
    int errors,
    SortedMap<String, Integer> holders,
    SortedMap<String, Integer> users,
    SortedMap<String, String> messages) {

  public KeyOperationResult {
    holders = Collections.unmodifiableSortedMap(new TreeMap<>(holders));
    users = Collections.unmodifiableSortedMap(new TreeMap<>(users));
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }

  /** The sum of the results of several partitions. */
  static KeyOperationResult sum(Instant at, List<RpcKeys> parts) {
    var holders = new TreeMap<String, Integer>();
    var users = new TreeMap<String, Integer>();
    var messages = new TreeMap<String, String>();
    int nodes = 0;
    int responses = 0;
    int errors = 0;
    for (var part : parts) {
      nodes += part.numNodes();
      responses += part.numResp();
      errors += part.numErr();
      part.keys().forEach((key, members) -> holders.merge(key, members, Integer::sum));
      part.primaryKeys().forEach((key, members) -> users.merge(key, members, Integer::sum));
      messages.putAll(part.messages());
    }
    return new KeyOperationResult(at, nodes, responses, errors, holders, users, messages);
  }

  /** Whether every member responded, and none with an error. */
  public boolean isUnanimous() {
    return nodes > 0 && responses == nodes && errors == 0;
  }

  /** Whether a member that answered lacks the key. */
  public boolean someLack(String key) {
    return holders(key) < responses - errors;
  }

  public boolean allHold(String key) {
    return isUnanimous() && holders(key) == nodes;
  }

  /** Whether a member that answered encrypts with another key. */
  public boolean someDoNotUse(String key) {
    return users(key) < responses - errors;
  }

  public boolean allUse(String key) {
    return isUnanimous() && users(key) == nodes;
  }

  public int holders(String key) {
    return holders.getOrDefault(key, 0);
  }

  public int users(String key) {
    return users.getOrDefault(key, 0);
  }

  /** The keys that members hold. */
  public Set<String> keys() {
    return holders.keySet();
  }

  boolean isSameAs(KeyOperationResult other) {
    return other.equals(
        new KeyOperationResult(other.askedAt, nodes, responses, errors, holders, users, messages));
  }

  /** Explains why the result is not unanimous. */
  public String errorSummary() {

    if (errors > 0 || !messages.isEmpty()) {
      var lines =
          messages.entrySet().stream().map(it -> it.getKey() + " reports: " + it.getValue());
      return Listing.ofFirst(5, lines.toList(), "; ");
    }
    return "%d of %d members did not answer".formatted(nodes - responses, nodes);
  }

  @Override
  public String toString() {
    return "KeyOperationResult[%d of %d answered, %d failed, %d keys hidden]"
        .formatted(responses, nodes, errors, holders.size());
  }
}
