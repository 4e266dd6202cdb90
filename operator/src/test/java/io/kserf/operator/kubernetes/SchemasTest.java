package io.kserf.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class SchemasTest {
  private static final String NEW =
      """
      properties:
        metadata: {type: object}
        spec:
          properties:
            steps: {type: array, items: {properties: {cordon: {}, evict: {}}}}
            tags: {type: object, additionalProperties: {type: string}}
      """;

  private static JsonNode schema(String yaml) {
    return Serialization.unmarshal(yaml, JsonNode.class);
  }

  private static JsonNode without(String text) {
    assertThat(NEW).contains(text);
    return schema(NEW.replace(text, ""));
  }

  @Test
  void theFirstFieldThatIsMissingIsNamed() {
    assertThat(Schemas.missingField(schema(NEW), schema(NEW))).isEmpty();
    assertThat(Schemas.missingField(schema(NEW), without(", evict: {}")))
        .contains("spec.steps.evict");
    assertThat(Schemas.missingField(without(", evict: {}"), schema(NEW)))
        .as("a newer definition does no harm")
        .isEmpty();
    assertThat(Schemas.missingField(schema(NEW), schema("properties: {}"))).contains("spec");
  }
}
