package io.kserf.operator.cluster.encryption;

import com.fasterxml.jackson.databind.JsonNode;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.operator.kubernetes.Json;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;

/**
 * A stage of the migration between unencrypted and encrypted gossip. Agents that are one step apart
 * can communicate, so all agents are always at the same step or at two adjacent steps.
 *
 * @param settled whether all agents are at this step and it is the goal
 * @param since when this stage was written to the Secret
 */
public record EncryptionStage(Step step, boolean settled, Instant since) {
  /** The Secret annotation that stores the stage for the operator. */
  public static final String ANNOTATION = "kserf.io/encryption";

  /** The Secret key that stores the stage as a configuration file for the agents. */
  public static final String FILE = "encryption.json";

  /** A completed stage: no migration is under way. */
  public static EncryptionStage at(Step step, Instant since) {
    return new EncryptionStage(step, true, since);
  }

  /** Parses the annotation; empty if it is malformed. */
  public static Optional<EncryptionStage> parse(String annotation) {
    return Json.read(annotation).flatMap(EncryptionStage::of);
  }

  private static Optional<EncryptionStage> of(JsonNode json) {
    try {
      var since = Instant.parse(json.path("since").asText());
      var step = Step.valueOf(json.path("step").asText());
      return Optional.of(new EncryptionStage(step, json.path("settled").asBoolean(), since));
    } catch (DateTimeParseException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public String toAnnotation() {
    return Json.write(Map.of("step", step.name(), "settled", settled, "since", since.toString()));
  }

  /**
   * The configuration file for an agent that starts. Without keys its two settings have no effect.
   * So an agent that reads this file before the Secret changes, and the keys afterwards, is still
   * at a step that is compatible with the others.
   */
  public String toFile() {
    return Json.write(
        Map.of("encrypt_accept_clear", acceptsClear(), "encrypt_send_clear", sendsClear()));
  }

  /** The next step towards the goal. */
  public EncryptionStage next(Step goal, Instant now) {
    int next = step.ordinal() + Integer.signum(goal.ordinal() - step.ordinal());
    return new EncryptionStage(Step.values()[next], false, now);
  }

  public EncryptionStage completed(Instant now) {
    return new EncryptionStage(step, true, now);
  }

  public boolean acceptsClear() {
    return step != Step.ENCRYPTED;
  }

  public boolean sendsClear() {
    return step == Step.CLEAR || step == Step.ACCEPTS_BOTH;
  }

  /** Whether all gossip is encrypted and no migration is under way, so that keys may change. */
  public boolean isEncrypted() {
    return step == Step.ENCRYPTED && settled;
  }

  /** Whether all agents have completed this step. */
  public boolean hasReached(Step goal) {
    return settled && step == goal;
  }
}
