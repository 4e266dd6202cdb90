package io.kserf.operator.encryption;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a key rotation, from which another operator can continue. It is an annotation of
 * the keyring's Secret, so that keys and progress change together. Holds only fingerprints.
 *
 * @param target what the keyring is to become; empty while no change is under way
 * @param before the keyring when the change began, which a rollback restores
 * @param refused the last target that was given up, until another one is begun
 * @param refusal why
 * @param mixed whether members may encrypt with another key than before the change began
 * @param begun when the last change began
 * @param since when its current step began
 * @param written when the keys in the Secret last changed
 * @param rotated when all members last began to use another key
 * @param request the user's last request that was carried out
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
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
  /** The annotation that stores it. */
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

  /** If the text is malformed, no change is under way. */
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
