package io.kserf.operator.cluster.encryption;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a key rotation, from which another operator can continue. It is stored in an
 * annotation of the keyring Secret, so that the keys and the progress change atomically. It holds
 * only fingerprints.
 *
 * @param target the desired keyring; empty while no change is in progress
 * @param before the keyring when the change started, which a rollback restores
 * @param refused the last abandoned target, until another change starts
 * @param refusal why that target was abandoned
 * @param mixed whether some members may already encrypt with a different key than before the change
 * @param begun when the last change started
 * @param since when the current step started
 * @param written when the keys in the Secret last changed
 * @param rotated when all members last switched to a new key
 * @param request the last user request that was carried out
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
@RegisterForReflection
public record KeyRotationState(
    List<String> target,
    List<String> before,
    List<String> refused,
    String refusal,
    boolean mixed,
    @Nullable Instant begun,
    @Nullable Instant since,
    @Nullable Instant written,
    @Nullable Instant rotated,
    String request)
    implements KeyRotationStateBuilder.With {
  /** The annotation that stores the state. */
  public static final String ANNOTATION = "kserf.io/key-rotation";

  private static final ObjectMapper MAPPER =
      new ObjectMapper()
          .registerModule(new JavaTimeModule())
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);

  public KeyRotationState {
    target = target == null ? List.of() : List.copyOf(target);
    before = before == null ? List.of() : List.copyOf(before);
    refused = refused == null ? List.of() : List.copyOf(refused);
    refusal = Objects.requireNonNullElse(refusal, "");
    request = Objects.requireNonNullElse(request, "");
  }

  public static KeyRotationState empty() {
    return KeyRotationStateBuilder.builder().build();
  }

  /** Parses the annotation. Malformed text means that no change is in progress. */
  public static KeyRotationState parse(String text) {
    try {
      return MAPPER.readValue(text, KeyRotationState.class);
    } catch (JsonProcessingException e) {
      return empty();
    }
  }

  public String toJson() {
    try {
      return MAPPER.writeValueAsString(this);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write the state of a key rotation", e);
    }
  }

  /** The same state with another target. */
  public KeyRotationState withTarget(
      List<String> target, List<String> before, List<String> refused, String refusal) {
    return with().target(target).before(before).refused(refused).refusal(refusal).build();
  }

  public Instant writtenAt() {
    return Objects.requireNonNullElse(written, Instant.EPOCH);
  }

  public Instant sinceOr(Instant other) {
    return Objects.requireNonNullElse(since, other);
  }
}
