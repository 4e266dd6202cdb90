package io.kserf.api.v1alpha1;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Generates the page of all custom resources from the CRDs. */
final class ReferencePage {
  /** Fields that occur in many types, and whose own fields are not listed. */
  private static final Set<String> NOT_EXPANDED = Set.of("grayFailures.steps", "conditions");

  private static final Path EXAMPLE =
      Path.of("../operator/integration/src/test/java/io/kserf/operator/api/JavaClientIT.java");

  private static final Path SAMPLES = Path.of("../deploy/samples");

  private final StringBuilder page = new StringBuilder();

  static String generate() throws IOException {
    return new ReferencePage().write();
  }

  private String write() throws IOException {
    var kinds = new LinkedHashMap<String, CustomResourceDefinition>();
    for (var yaml : CrdManifests.generate().values()) {
      var crd = Serialization.unmarshal(yaml, CustomResourceDefinition.class);
      kinds.put(crd.getSpec().getNames().getKind(), crd);
    }
    page.append(
        """
        # Custom resources

        <!-- Generated from the Java types in crds: see ReferencePageTest. -->

        Group `kserf.io`, version `v1alpha1`. `kubectl get kserf` lists the resources in a namespace, and `kubectl get shp` lists the
        cluster-scoped SerfHealingPolicies. `kubectl explain` prints the same descriptions as this page. The API server rejects an invalid
        manifest and says what to change; other problems are reported in conditions.

        """);
    kinds.forEach(
        (kind, crd) -> page.append("- [%s](#%s)%n".formatted(kind, kind.toLowerCase(Locale.ROOT))));
    for (var kind : kinds.entrySet()) {
      kind(kind.getKey(), kind.getValue());
    }
    fromJava();
    return page.toString();
  }

  /** The example is part of a test of the operator. */
  private void fromJava() throws IOException {
    var source = Files.readString(EXAMPLE);
    var example =
        source.substring(source.indexOf("// tag::example") + 15, source.indexOf("// end::example"));
    page.append(
        """

        ## From Java

        The module `crds` (`io.kserf:kserf-crds`) has these types, with a builder for each.
        It needs no more than the API of fabric8's Kubernetes client.

        ```java
        %s
        ```
        """
            .formatted(example.stripIndent().strip()));
  }

  private void kind(String kind, CustomResourceDefinition crd) throws IOException {
    var version = crd.getSpec().getVersions().getFirst();
    var schema = version.getSchema().getOpenAPIV3Schema();
    page.append("%n## %s%n%n%s%n%n".formatted(kind, schema.getDescription()));
    page.append(
        "`kubectl get %s`, short `%s`: %s.%n"
            .formatted(
                crd.getSpec().getNames().getPlural(),
                String.join("`, `", crd.getSpec().getNames().getShortNames()),
                columns(version)));
    selectableFields(version);
    rules(schema).ifPresent(page::append);
    example(kind);
    for (var part : List.of("spec", "status", "members")) {
      var properties = schema.getProperties().get(part);
      if (properties != null) {
        part(part, properties);
      }
    }
  }

  private void selectableFields(CustomResourceDefinitionVersion version) {
    var paths =
        version.getSelectableFields().stream()
            .map(field -> "`" + field.getJsonPath().substring(1) + "`")
            .toList();
    if (!paths.isEmpty()) {
      page.append("For `--field-selector`: %s.%n".formatted(String.join(", ", paths)));
    }
  }

  /** The sample, which a test of the operator applies to an API server. */
  private void example(String kind) throws IOException {
    var sample = SAMPLES.resolve(kind.toLowerCase(Locale.ROOT) + ".yaml");
    if (Files.exists(sample)) {
      page.append("%n```yaml%n%s```%n".formatted(Files.readString(sample)));
    }
  }

  private static String columns(CustomResourceDefinitionVersion version) {
    var names = new ArrayList<String>();
    names.add("NAME");
    for (var column : version.getAdditionalPrinterColumns()) {
      var name = column.getName().toUpperCase(Locale.ROOT);
      names.add(Integer.valueOf(1).equals(column.getPriority()) ? name + " (wide)" : name);
    }
    return String.join(", ", names);
  }

  private void part(String name, JSONSchemaProps schema) {
    page.append("%n### %s%n%n".formatted(name));
    page.append("| field | type | meaning |%n|---|---|---|%n".formatted());
    if (schema.getItems() != null) {
      row(name, schema);
    }
    fields(name.equals("members") ? "members[]." : "", inner(schema));
    rules(schema).ifPresent(page::append);
  }

  private void fields(String prefix, JSONSchemaProps schema) {
    if (schema.getProperties() == null) {
      return;
    }
    var required = Optional.ofNullable(schema.getRequired()).orElse(List.of());
    schema
        .getProperties()
        .forEach(
            (name, field) -> {
              row(prefix + name + (required.contains(name) ? " *" : ""), field);
              if (!NOT_EXPANDED.contains(name) && !NOT_EXPANDED.contains(prefix + name)) {
                fields(prefix + name + (field.getItems() == null ? "." : "[]."), inner(field));
              }
            });
  }

  private void row(String path, JSONSchemaProps field) {
    var meaning = new StringBuilder(Optional.ofNullable(field.getDescription()).orElse(""));
    Optional.ofNullable(field.getDefault())
        .filter(value -> !value.isObject()) // Its fields have their own.
        .map(value -> value.isArray() ? value.toString() : value.asText())
        .filter(value -> !meaning.toString().endsWith(" Default: " + value + "."))
        .ifPresent(value -> meaning.append(" Default: `%s`.".formatted(value)));
    bounds(field).ifPresent(meaning::append);
    for (var rule : messages(inner(field))) {
      meaning.append(" *").append(rule).append(".*");
    }
    var name =
        path.endsWith(" *")
            ? "`%s` required".formatted(path.replace(" *", ""))
            : "`%s`".formatted(path);
    page.append(
        "| %s | %s | %s |%n".formatted(name, type(field), escaped(meaning.toString().strip())));
  }

  private static Optional<String> bounds(JSONSchemaProps field) {
    if (field.getMinimum() != null && field.getMaximum() != null) {
      return Optional.of(" From %.0f to %.0f.".formatted(field.getMinimum(), field.getMaximum()));
    }
    if (field.getMaxItems() != null) {
      return Optional.of(" At most %d.".formatted(field.getMaxItems()));
    }
    return Optional.empty();
  }

  private static String type(JSONSchemaProps field) {
    if (field.getEnum() != null && !field.getEnum().isEmpty()) {
      return field.getEnum().stream()
          .map(value -> "`" + value.asText() + "`")
          .collect(Collectors.joining(", "));
    }
    if (field.getItems() != null) {
      return "list of " + type(field.getItems().getSchema());
    }
    if (field.getAdditionalProperties() != null) {
      return "map of " + type(field.getAdditionalProperties().getSchema());
    }
    return Optional.ofNullable(field.getFormat())
        .filter("date-time"::equals)
        .map(time -> "time")
        .orElse(Optional.ofNullable(field.getType()).orElse("any"));
  }

  /** The item schema of a list, or else the field itself. */
  private static JSONSchemaProps inner(JSONSchemaProps field) {
    return field.getItems() == null ? field : field.getItems().getSchema();
  }

  private static Optional<String> rules(JSONSchemaProps schema) {
    var messages = messages(schema);
    return messages.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%nRules:%n%n".formatted()
                + messages.stream()
                    .map(message -> "- %s.%n".formatted(message))
                    .collect(Collectors.joining()));
  }

  private static List<String> messages(JSONSchemaProps schema) {
    return Optional.ofNullable(schema.getXKubernetesValidations()).orElse(List.of()).stream()
        .map(ValidationRule::getMessage)
        .toList();
  }

  private static String escaped(String text) {
    return text.replace("|", "\\|");
  }
}
