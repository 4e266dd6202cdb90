package io.kserf.serf;

import java.util.Map;

/**
 * The result of a key operation across the cluster.
 *
 * @param numNodes the number of members that were alive when the operation started
 * @param numResponses the number of members that responded
 * @param numErrors the number of responses that report a failure
 * @param messages the reason for a failure, or a remark, by member name
 * @param keys the number of members that hold each base64 key; empty unless keys were listed
 * @param primaryKeys the number of members that use each base64 key as their primary key
 */
public record KeyResult(
    int numNodes,
    int numResponses,
    int numErrors,
    Map<String, String> messages,
    Map<String, Integer> keys,
    Map<String, Integer> primaryKeys) {
  /** Returns whether every member responded and none reported a failure. */
  public boolean isSuccess() {
    return numErrors == 0 && numResponses >= numNodes;
  }

  /** Returns Serf's summary, such as {@code 1/3 nodes reported failure}. */
  public String summary() {
    return numErrors > 0
        ? numErrors + "/" + numNodes + " nodes reported failure"
        : numResponses + "/" + numNodes + " nodes reported success";
  }
}
