package io.kserf.operator.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** OpenAPI's schemas of custom resources. Pure. */
final class Schemas {
  private static final List<String> PARTS = List.of("spec", "status", "members");

  private Schemas() {}

  /** The schema that an API server publishes for a kind; empty if it has no such kind. */
  static Optional<JsonNode> published(JsonNode document, String kind) {
    return elements(document.at("/components/schemas"))
        .filter(
            schema ->
                elements(schema.path("x-kubernetes-group-version-kind"))
                    .anyMatch(name -> kind.equals(name.path("kind").asText())))
        .findFirst();
  }

  /**
   * The first field that one schema has and the other has not, such as {@code
   * spec.evidence.minObservers}. Fields that every object has are ignored.
   */
  static Optional<String> missingField(JsonNode schema, JsonNode elsewhere) {
    return PARTS.stream()
        .filter(part -> schema.path("properties").has(part))
        .flatMap(part -> missingField(part, schema, elsewhere).stream())
        .findFirst();
  }

  private static Optional<String> missingField(String field, JsonNode schema, JsonNode elsewhere) {
    var wanted = schema.path("properties").path(field);
    var there = elsewhere.path("properties").path(field);
    return there.isMissingNode()
        ? Optional.of(field)
        : missingFieldWithin(wanted, there).map(inner -> field + "." + inner);
  }

  private static Optional<String> missingFieldWithin(JsonNode schema, JsonNode elsewhere) {
    for (var container : List.of("items", "additionalProperties")) {
      if (schema.path(container).isObject()) {
        return missingFieldWithin(schema.path(container), elsewhere.path(container));
      }
    }
    return names(schema)
        .flatMap(name -> missingField(name, schema, elsewhere).stream())
        .findFirst();
  }

  private static Stream<String> names(JsonNode schema) {
    return schema.path("properties").properties().stream().map(entry -> entry.getKey());
  }

  private static Stream<JsonNode> elements(JsonNode node) {
    return StreamSupport.stream(node.spliterator(), false);
  }
}
