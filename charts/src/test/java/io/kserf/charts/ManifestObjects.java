package io.kserf.charts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.TreeMap;

/**
 * The Kubernetes objects in a stream of YAML documents.
 *
 * @param byName sorted by {@code Kind namespace/name}
 */
record ManifestObjects(TreeMap<String, JsonNode> byName) {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  static ManifestObjects parse(String yaml) {
    var objects = new TreeMap<String, JsonNode>();
    try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(yaml)) {
      while (documents.hasNextValue()) {
        var object = documents.nextValue();
        if (object != null && object.isObject()) {
          var before = objects.put(name(object), object);
          if (before != null) {
            throw new AssertionError(name(object) + " is there twice");
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("not YAML: " + e.getMessage() + "\n" + yaml, e);
    }
    return new ManifestObjects(objects);
  }

  Set<String> names() {
    return byName.keySet();
  }

  /**
   * @param name as in {@link #byName}
   */
  JsonNode get(String name) {
    var object = byName.get(name);
    if (object == null) {
      throw new AssertionError("there is no " + name + " among " + names());
    }
    return object;
  }

  private static String name(JsonNode object) {
    var metadata = object.path("metadata");
    return "%s %s/%s"
        .formatted(
            object.path("kind").asText(),
            metadata.path("namespace").asText(),
            metadata.path("name").asText());
  }
}
