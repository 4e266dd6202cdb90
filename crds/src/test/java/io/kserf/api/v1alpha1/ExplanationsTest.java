package io.kserf.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The texts of {@code kubectl explain} and of validation errors consist of sentences. */
class ExplanationsTest {
  private static final Pattern SENTENCES = Pattern.compile("[A-Z0-9_].*[^.: ]\\.", Pattern.DOTALL);

  /** Advice is a single line, because the API server puts its own text in front of it. */
  private static final Pattern ADVICE = Pattern.compile("[^\\n]{20,400}[^. ]");

  private final TreeMap<String, JSONSchemaProps> fields = new TreeMap<>();

  ExplanationsTest() {
    for (var yaml : CrdManifests.generate().values()) {
      var crd = Serialization.unmarshal(yaml, CustomResourceDefinition.class);
      for (var version : crd.getSpec().getVersions()) {
        walk(crd.getSpec().getNames().getKind(), version.getSchema().getOpenAPIV3Schema());
      }
    }
  }

  private void walk(String path, JSONSchemaProps schema) {
    fields.put(path, schema);
    if (schema.getProperties() != null) {
      schema.getProperties().forEach((name, field) -> walk(path + "." + name, field));
    }
    if (schema.getItems() != null && schema.getItems().getSchema().getProperties() != null) {
      schema
          .getItems()
          .getSchema()
          .getProperties()
          .forEach((name, field) -> walk(path + "[]." + name, field));
    }
  }

  @Test
  void everyFieldIsExplainedInSentences() {
    assertThat(fields).hasSizeGreaterThan(150);
    assertThat(offenders("", field -> !reads(field.getDescription(), SENTENCES))).isEmpty();
  }

  @Test
  void everyTextInASpecHasABound() {
    assertThat(
            offenders(
                ".spec",
                field ->
                    "string".equals(field.getType())
                        && field.getMaxLength() == null
                        && field.getEnum().isEmpty()))
        .isEmpty();
  }

  @Test
  void everyNumberInASpecHasABound() {
    assertThat(
            offenders(
                ".spec", field -> "integer".equals(field.getType()) && field.getMinimum() == null))
        .isEmpty();
  }

  @Test
  void everyRuleHasAdvice() {
    assertThat(
            offenders(
                "",
                field ->
                    field.getXKubernetesValidations().stream()
                        .anyMatch(rule -> !reads(rule.getMessage(), ADVICE))))
        .isEmpty();
  }

  private static boolean reads(@Nullable String text, Pattern pattern) {
    return text != null && pattern.matcher(text).matches();
  }

  private List<String> offenders(String part, Predicate<JSONSchemaProps> offends) {
    return fields.entrySet().stream()
        .filter(field -> field.getKey().contains(part))
        .filter(field -> offends.test(field.getValue()))
        .map(field -> field.getKey() + ": " + field.getValue().getDescription())
        .toList();
  }
}
