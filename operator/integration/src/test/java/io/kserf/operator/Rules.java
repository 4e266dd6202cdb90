package io.kserf.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The CEL rules in the manifests of the custom resources. */
final class Rules {
  private static final Path FOLDER = Repository.path("crds/manifests");

  private final List<Rule> found = new ArrayList<>();

  private Rules() {}

  /**
   * One rule.
   *
   * @param path the field that it checks, such as {@code spec.ports[].name}; empty for the whole
   *     object
   */
  record Rule(String kind, String path, String message) {
    /** Whether the API server's message contains this rule's. */
    boolean isReportedIn(String refusal) {
      return refusal
          .lines()
          .map(line -> line.replaceAll("\\[[0-9]+]", "[]"))
          .anyMatch(
              line -> line.contains(message) && line.contains(path.isEmpty() ? "" : path + ": "));
    }

    /** Whether an object has the field that the rule checks. */
    boolean concerns(String yaml) {
      return has(Serialization.unmarshal(yaml, JsonNode.class), path);
    }

    private static boolean has(JsonNode node, String path) {
      if (path.isEmpty()) {
        return !node.isMissingNode();
      }
      var step = path.split("\\.", 2)[0];
      var rest = path.contains(".") ? path.substring(step.length() + 1) : "";
      if (!step.endsWith("[]")) {
        return has(node.path(step), rest);
      }
      for (var item : node.path(step.substring(0, step.length() - 2))) {
        if (has(item, rest)) {
          return true;
        }
      }
      return false;
    }
  }

  static List<Rule> ofTheManifests() {
    var rules = new Rules();
    try (var files = Files.list(FOLDER)) {
      for (var file : files.filter(file -> file.toString().endsWith(".yaml")).toList()) {
        var manifest = Serialization.unmarshal(Files.readString(file), JsonNode.class);
        if (manifest.path("kind").asText().equals("CustomResourceDefinition")) {
          var kind = manifest.at("/spec/names/kind").asText();
          for (var version : manifest.at("/spec/versions")) {
            rules.collect(kind, "", version.at("/schema/openAPIV3Schema"));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return rules.found;
  }

  private void collect(String kind, String path, JsonNode schema) {
    for (var rule : schema.path("x-kubernetes-validations")) {
      found.add(new Rule(kind, path, rule.path("message").asText()));
    }
    schema
        .path("properties")
        .properties()
        .forEach(
            field ->
                collect(
                    kind,
                    path.isEmpty() ? field.getKey() : path + "." + field.getKey(),
                    field.getValue()));
    if (schema.has("items")) {
      collect(kind, path + "[]", schema.path("items"));
    }
  }
}
