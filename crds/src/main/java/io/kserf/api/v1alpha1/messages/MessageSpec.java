package io.kserf.api.v1alpha1.messages;

import io.kserf.api.v1alpha1.common.CelRules;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.MemberSelector;
import org.jspecify.annotations.Nullable;

/** What a SerfEvent and a SerfQuery have in common: a name and at most one form of payload. */
public sealed interface MessageSpec permits SerfEventSpec, SerfQuerySpec {
  /** Serf's limit for the name and payload of a gossiped event. */
  int MAX_GOSSIPED_EVENT_BYTES = 512;

  /** Serf's limit for the name, payload and filters of a gossiped query. */
  int MAX_GOSSIPED_QUERY_BYTES = 1024;

  /** The limit for the payload of a message for pods, which is never gossiped. */
  int MAX_PAYLOAD_BYTES = 16 << 10;

  /**
   * The maxLength of a payload, which lets the API server estimate the cost of the rules. It is
   * above the limit, because the API server skips the rules, and their advice, for a longer string.
   */
  int MAX_VALIDATED_CHARS = 256 << 10;

  String EVENT_LIMITS =
      "an event in the namespace of its SerfCluster is gossiped, so its name and payload may have "
          + MAX_GOSSIPED_EVENT_BYTES
          + " bytes together, and an event in another namespace may have a payload of "
          + MAX_PAYLOAD_BYTES
          + " bytes";

  String QUERY_LIMITS =
      "a query in the namespace of its SerfCluster is gossiped, so its name, payload and memberSelector may have "
          + MAX_GOSSIPED_QUERY_BYTES
          + " bytes together, and a query in another namespace may have a payload of "
          + MAX_PAYLOAD_BYTES
          + " bytes";

  String SIZE_ADVICE = ": shorten the payload, or send a version or a URL instead";

  /**
   * A CEL expression that is false if the message is certainly gossiped. A rule cannot read the
   * object's namespace, so the operator checks a message whose clusterRef names that namespace.
   */
  String MAY_BE_FOR_PODS = "has(self.clusterRef.__namespace__)";

  /** A CEL regular expression for base64 with padding and without line breaks. */
  String BASE64 = "^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$";

  /** A CEL expression for the decoded size of a base64 payload. */
  String DECODED_SIZE =
      "size(self.payloadBase64) / 4 * 3"
          + " - (self.payloadBase64.endsWith('==') ? 2 : self.payloadBase64.endsWith('=') ? 1 : 0)";

  /** A CEL expression for the size of an inline payload. */
  String PAYLOAD_SIZE =
      "(has(self.payload) ? bytes(self.payload).size() : 0) + (has(self.payloadBase64) ? "
          + DECODED_SIZE
          + " : 0)";

  /** A CEL expression for the combined size of the name and an inline payload. */
  String SIZE = "bytes(self.name).size() + " + PAYLOAD_SIZE;

  /** A CEL term that adds the minimum size of a query's filters. */
  String FILTER_SIZE =
      " + (has(self.memberSelector) && has(self.memberSelector.names) ? self.memberSelector.names.map(node, bytes(node).size() + 1).sum() : 0)"
          + " + (has(self.memberSelector) && has(self.memberSelector.tags) ? self.memberSelector.tags.map(tag, bytes(tag).size() +"
          + " bytes(self.memberSelector.tags[tag]).size()).sum() : 0)";

  /** The start of a CEL rule for the size. The condition for a gossiped message follows it. */
  String FITS_PODS_OR = MAY_BE_FOR_PODS + " ? " + PAYLOAD_SIZE + " <= " + MAX_PAYLOAD_BYTES + " : ";

  /** A CEL condition that a message fits into a Serf query. */
  String FITS_QUERY = SIZE + FILTER_SIZE + " <= " + MAX_GOSSIPED_QUERY_BYTES;

  /** A CEL rule that bounds the name and the memberSelector on either path. */
  String SMALL_SELECTOR = "bytes(self.name).size()" + FILTER_SIZE + " <= 1024";

  String SMALL_SELECTOR_ADVICE =
      "name and memberSelector may have 1024 bytes together: name members by a tag and not one by one";

  /** A CEL rule that allows at most one form of payload. */
  String ONE_PAYLOAD =
      "[has(self.payload), has(self.payloadBase64), has(self.payloadFrom)]"
          + ".filter(given, given).size() <= 1";

  String ONE_PAYLOAD_ADVICE =
      "payload, payloadBase64 and payloadFrom exclude each other: set one of them";

  String BASE64_ADVICE =
      "payloadBase64 must be base64 with padding and without line breaks, as base64 -w0 FILE prints"
          + " it";

  /** How long a message may wait to be sent, unless its spec sets another time. */
  String DEFAULT_DEADLINE = "5m";

  /** A CEL rule that validates a deadline. */
  String IS_DEADLINE =
      CelRules.IS_DURATION
          + " && duration(self) > duration('0s') && duration(self) <= duration('24h')";

  String DEADLINE_ADVICE =
      "expireAfter takes a duration such as 30s, 5m or 1h, more than 0s, at most 24h";

  ClusterRef clusterRef();

  String name();

  @Nullable String payload();

  @Nullable String payloadBase64();

  @Nullable PayloadFrom payloadFrom();

  /** The members that get the message. */
  MemberSelector memberSelector();

  /** How long after its creation the message may be sent, as a duration in Go's notation. */
  String expireAfter();

  /** How long the object is kept after it has finished; null to keep it. */
  @Nullable String ttlAfterFinished();
}
