package io.kserf.operator.messages;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What the operator records about a message before it sends it. A backup tool drops the status and
 * assigns a new UID, but keeps annotations. One request cannot write both annotations and the
 * status, so this record needs no status.
 */
final class MessageAnnotations {
  /**
   * The name and UID of the object that the other annotations describe. An object with this name
   * and another UID is never sent. That also holds if the message was unfinished in the backup,
   * because it may have been sent afterwards. A copy with another name is a new message.
   */
  static final String ORIGINAL = "kserf.io/original";

  /** The resource version before the operator's first write. */
  private static final String CREATED_VERSION = "kserf.io/created-version";

  /** How many times an operator was about to send the message. */
  private static final String ATTEMPTS = "kserf.io/attempts";

  /** The agent that was chosen to gossip the message, and that would recognize a repeat. */
  private static final String AGENT = "kserf.io/agent";

  static final List<String> ALL = List.of(ORIGINAL, CREATED_VERSION, ATTEMPTS, AGENT);

  private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}");

  private MessageAnnotations() {}

  static Map<String, String> of(HasMetadata message, int attempts, String agent) {
    return Map.of(
        ORIGINAL,
        nameAndUid(message),
        CREATED_VERSION,
        Long.toString(createdVersion(message)),
        ATTEMPTS,
        Integer.toString(attempts),
        AGENT,
        agent);
  }

  static boolean isAnnotated(HasMetadata message) {
    return ResourceNames.annotation(message, ORIGINAL)
        .startsWith(ResourceNames.nameOf(message) + "/");
  }

  static boolean isRestored(HasMetadata message) {
    return isAnnotated(message) && !isOriginal(message);
  }

  /**
   * Orders the messages that were created in the same second. Kubernetes guarantees since 1.35 that
   * the versions of a kind increase.
   */
  static long createdVersion(HasMetadata message) {
    try {
      return Long.parseLong(get(message, CREATED_VERSION));
    } catch (NumberFormatException _) {
      return ResourceNames.versionOf(message);
    }
  }

  static int attempts(HasMetadata message) {
    var text = get(message, ATTEMPTS);
    return COUNT.matcher(text).matches() ? Integer.parseInt(text) : 0;
  }

  /** Empty if no agent was chosen. */
  static String agent(HasMetadata message) {
    return get(message, AGENT);
  }

  private static String get(HasMetadata message, String annotation) {
    return isOriginal(message) ? ResourceNames.annotation(message, annotation) : "";
  }

  private static boolean isOriginal(HasMetadata message) {
    return ResourceNames.annotation(message, ORIGINAL).equals(nameAndUid(message));
  }

  static String nameAndUid(HasMetadata message) {
    return ResourceNames.nameOf(message) + "/" + message.getMetadata().getUid();
  }
}
