package io.kserf.api.v1alpha1.messages;

import io.kserf.api.v1alpha1.common.CelRules;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.MemberSelector;
import org.jspecify.annotations.Nullable;

/** What a SerfEvent and a SerfQuery have in common: a name and at most one form of payload. */
public sealed interface MessageSpec permits SerfEventSpec, SerfQuerySpec {
  /** As a regular expression of CEL: base64 with padding and without line breaks. */
  String BASE64 = "^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$";

  /** In CEL: the bytes of a payload in base64. */
  String DECODED_SIZE =
      "size(self.payloadBase64) / 4 * 3"
          + " - (self.payloadBase64.endsWith('==') ? 2 : self.payloadBase64.endsWith('=') ? 1 : 0)";

  /** In CEL: the bytes of name and payload together, as far as admission can see them. */
  String SIZE =
      "bytes(self.name).size() + (has(self.payload) ? bytes(self.payload).size() : 0)"
          + " + (has(self.payloadBase64) ? "
          + DECODED_SIZE
          + " : 0)";

  /** In CEL: the least number of bytes that the filters of a query take. */
  String FILTER_SIZE =
      " + (has(self.target) && has(self.target.nodes) ? self.target.nodes.map(node, bytes(node).size() + 1).sum() : 0)"
          + " + (has(self.target) && has(self.target.tags) ? self.target.tags.map(tag, bytes(tag).size() +"
          + " bytes(self.target.tags[tag]).size()).sum() : 0)";

  /** In CEL: whether there is at most one form of payload. */
  String ONE_PAYLOAD =
      "[has(self.payload), has(self.payloadBase64), has(self.payloadFrom)]"
          + ".filter(given, given).size() <= 1";

  /** Advice if several are given. */
  String ONE_PAYLOAD_ADVICE =
      "payload, payloadBase64 and payloadFrom exclude each other: set one of them";

  /** Advice for a payload that is not valid base64. */
  String BASE64_ADVICE =
      "payloadBase64 must be base64 with padding and without line breaks, as base64 -w0 FILE prints"
          + " it";

  /** How long a message may wait to be sent, unless its spec sets another time. */
  String DEFAULT_DEADLINE = "5m";

  /** In CEL: whether it is a valid deadline. */
  String IS_DEADLINE =
      CelRules.IS_DURATION
          + " && duration(self) > duration('0s') && duration(self) <= duration('24h')";

  /** Advice for a deadline that is not valid. */
  String DEADLINE_ADVICE =
      "deadline takes a duration such as 30s, 5m or 1h, more than 0s, at most 24h";

  ClusterRef clusterRef();

  String name();

  @Nullable String payload();

  @Nullable String payloadBase64();

  @Nullable PayloadFrom payloadFrom();

  /** The members that get the message. */
  MemberSelector target();

  /** How long after its creation the message may be sent, as a duration in Go's notation. */
  String deadline();

  /** How long the object is kept after it has finished; null to keep it. */
  @Nullable String ttlAfterFinished();
}
