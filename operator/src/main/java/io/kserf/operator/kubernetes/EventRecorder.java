package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.operator.common.resources.ResourceNames;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records a Kubernetes Event about an object, and logs it. Thread-safe. */
public final class EventRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);

  /** Kubernetes limits the note of an Event to 1024 bytes. */
  private static final int NOTE_LENGTH = 1000;

  /** The namespace for Events about cluster-scoped objects. */
  private static final String DEFAULT_NAMESPACE = "default";

  /** The API server requires exactly six digits. */
  private static final DateTimeFormatter MICROSECONDS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

  /** A name has at most 253 characters, of which a dot and a UUID take 37. */
  private static final int NAME_LENGTH = 216;

  private final String instance;
  private final EventQueues events = new EventQueues();

  /**
   * @param instance the name of the reporting operator
   */
  public EventRecorder(String instance) {
    this.instance = instance;
  }

  /** Returns at once; the Event is written in the background. */
  public void record(
      HasMetadata about, String reason, boolean warning, String text, KubernetesClient client) {
    var name = ResourceNames.pathOf(about);
    if (warning) {
      LOG.warn("{} {}: {}", about.getKind(), name, text);
    } else {
      LOG.info("{} {}: {}", about.getKind(), name, text);
    }
    recordWithoutLog(about, reason, warning, text, client);
  }

  /** Like {@link #record}, for something that has been logged already. */
  public void recordWithoutLog(
      HasMetadata about, String reason, boolean warning, String text, KubernetesClient client) {
    events.add(event(about, reason, warning, text), client);
  }

  private Event event(HasMetadata about, String reason, boolean warning, String text) {
    return new EventBuilder()
        .withNewMetadata()
        .withName(uniqueName(about))
        .withNamespace(
            Optional.ofNullable(about.getMetadata().getNamespace()).orElse(DEFAULT_NAMESPACE))
        .endMetadata()
        .withEventTime(new MicroTime(MICROSECONDS.format(Instant.now())))
        .withReportingController("kserf.io/operator")
        .withReportingInstance(instance)
        .withAction("Observe")
        .withReason(reason)
        .withType(warning ? "Warning" : "Normal")
        .withRegarding(reference(about))
        .withNote(text.length() <= NOTE_LENGTH ? text : text.substring(0, NOTE_LENGTH))
        .build();
  }

  /**
   * The operator chooses the name, so that an Event that is retried after a timeout is written only
   * once.
   */
  private static String uniqueName(HasMetadata about) {
    String name = about.getMetadata().getName();
    return name.substring(0, Math.min(name.length(), NAME_LENGTH)) + "." + UUID.randomUUID();
  }

  private static ObjectReference reference(HasMetadata object) {
    return new ObjectReferenceBuilder()
        .withApiVersion(object.getApiVersion())
        .withKind(object.getKind())
        .withNamespace(object.getMetadata().getNamespace())
        .withName(object.getMetadata().getName())
        .withUid(object.getMetadata().getUid())
        .withResourceVersion(object.getMetadata().getResourceVersion())
        .build();
  }
}
