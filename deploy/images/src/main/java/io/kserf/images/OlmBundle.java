package io.kserf.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes the registry+v1 bundle from which Operator Lifecycle Manager (OLM) installs the operator.
 * The bundle's ClusterServiceVersion (CSV) holds the chart's Deployment and permissions, from which
 * OLM creates the ServiceAccount, roles and bindings.
 */
final class OlmBundle {
  /** The name of the bundle's image. */
  static final String TITLE = "kserf-operator-bundle";

  private static final String NAMESPACE = "kserf-system";
  private static final ObjectMapper YAML =
      YAMLMapper.builder().enable(YAMLGenerator.Feature.LITERAL_BLOCK_STYLE).build();

  /** Labels of a Helm release. */
  private static final List<String> HELM_LABELS =
      List.of("app.kubernetes.io/instance", "app.kubernetes.io/managed-by", "helm.sh/chart");

  /**
   * These annotations go into the metadata directory. The Dockerfile repeats them as image labels.
   */
  private static final Map<String, String> ANNOTATIONS =
      new TreeMap<>(
          Map.of(
              "operators.operatorframework.io.bundle.mediatype.v1", "registry+v1",
              "operators.operatorframework.io.bundle.manifests.v1", "manifests/",
              "operators.operatorframework.io.bundle.metadata.v1", "metadata/",
              "operators.operatorframework.io.bundle.package.v1", "kserf",
              "operators.operatorframework.io.bundle.channels.v1", "candidate",
              "operators.operatorframework.io.bundle.channel.default.v1", "candidate"));

  private final Path repository;
  private final String registry;
  private final String version;
  private final ObjectNode csv;
  private final ObjectNode spec;

  /** The chart's objects by kind and name, except those already moved into the CSV. */
  private final Map<String, ObjectNode> objects = new TreeMap<>();

  /**
   * @param registry the registry that holds the images
   * @param version the images' tag and the bundle's version
   */
  OlmBundle(Path repository, String registry, String version) throws IOException {
    this.repository = repository;
    this.registry = registry;
    this.version = version;
    Path base = repository.resolve("deploy/olm/clusterserviceversion.yaml");
    this.csv = YAML.readValue(base.toFile(), ObjectNode.class);
    this.spec = csv.withObject("/spec");
  }

  void write(Path directory) throws IOException {
    render();
    describe();
    addDeployment(take("Deployment", "kserf-operator"));
    take("ServiceAccount", "kserf-operator");
    for (ObjectNode object : List.copyOf(objects.values())) {
      switch (object.path("kind").asText()) {
        case "ClusterRoleBinding" -> addPermissions("/install/spec/clusterPermissions", object);
        case "RoleBinding" -> addPermissions("/install/spec/permissions", object);
        case "CustomResourceDefinition" -> addCustomResource(object);
        // OLM rejects a bundle that contains these kinds.
        case "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding" ->
            take(object.path("kind").asText(), object.at("/metadata/name").asText());
        default -> {} // OLM creates other objects unchanged.
      }
    }
    objects.put("ClusterServiceVersion kserf", csv);

    Path manifests = Files.createDirectories(directory.resolve("manifests"));
    for (var object : objects.entrySet()) {
      var name = object.getKey().toLowerCase(Locale.ROOT).replace(' ', '-');
      YAML.writeValue(manifests.resolve(name + ".yaml").toFile(), object.getValue());
    }
    Path metadata = Files.createDirectories(directory.resolve("metadata"));
    YAML.writeValue(
        metadata.resolve("annotations.yaml").toFile(), Map.of("annotations", ANNOTATIONS));
  }

  /**
   * Renders the chart for an operator that watches one namespace. Its namespaced permissions are
   * then in Roles, which OLM grants in each namespace that the user selects.
   */
  private void render() throws IOException {
    var text =
        new Helm(repository.resolve("charts/kserf"))
            .template()
            .withName("kserf")
            .withNamespace(NAMESPACE)
            .withKubeVersion(spec.path("minKubeVersion").asText())
            .set("watchNamespaces[0]", NAMESPACE)
            .set("operator.image.repository", registry + "/" + ImageProgram.OPERATOR.title)
            .set("operator.image.tag", version)
            .call();
    try (var documents = YAML.readerFor(ObjectNode.class).<ObjectNode>readValues(text)) {
      while (documents.hasNextValue()) {
        ObjectNode object = documents.nextValue();
        ObjectNode metadata = object.withObject("/metadata");
        metadata.remove(List.of("namespace", "annotations")); // Only Helm reads the annotations.
        metadata.withObject("/labels").remove(HELM_LABELS);
        objects.put(key(object.path("kind").asText(), metadata.path("name").asText()), object);
      }
    }
  }

  private static String key(String kind, String name) {
    return kind + " " + name;
  }

  private ObjectNode take(String kind, String name) {
    ObjectNode object = objects.remove(key(kind, name));
    if (object == null) {
      throw new IllegalStateException("charts/kserf has no %s %s".formatted(kind, name));
    }
    return object;
  }

  private String image(ImageProgram program) {
    return "%s/%s:%s".formatted(registry, program.title, version);
  }

  private void describe() throws IOException {
    csv.withObject("/metadata").put("name", "kserf.v" + version.toLowerCase(Locale.ROOT));
    spec.put("version", version);
    byte[] icon = Files.readAllBytes(repository.resolve("deploy/olm/icon.svg"));
    spec.withArray("/icon")
        .addObject()
        .put("base64data", Base64.getEncoder().encodeToString(icon))
        .put("mediatype", "image/svg+xml");
    // Tools that mirror images for air-gapped clusters read this list.
    for (ImageProgram program : ImageProgram.values()) {
      spec.withArray("/relatedImages")
          .addObject()
          .put("name", program.title)
          .put("image", image(program));
    }
  }

  private void addDeployment(ObjectNode deployment) {
    for (JsonNode variable : deployment.at("/spec/template/spec/containers/0/env")) {
      if (variable.path("name").asText().equals("KSERF_WATCH_NAMESPACES")) {
        ((ObjectNode) variable)
            .without("value")
            .withObject("/valueFrom/fieldRef")
            .put("fieldPath", "metadata.annotations['olm.targetNamespaces']");
      }
    }
    spec.withObject("/install").put("strategy", "deployment");
    spec.withArray("/install/spec/deployments")
        .addObject()
        .put("name", deployment.at("/metadata/name").asText())
        .<ObjectNode>set("label", deployment.at("/metadata/labels"))
        .set("spec", deployment.path("spec"));
  }

  private void addPermissions(String list, ObjectNode binding) {
    take(binding.path("kind").asText(), binding.at("/metadata/name").asText());
    JsonNode reference = binding.path("roleRef");
    var role = take(reference.path("kind").asText(), reference.path("name").asText());
    spec.withArray(list)
        .addObject()
        .put("serviceAccountName", binding.at("/subjects/0/name").asText())
        .set("rules", role.path("rules"));
  }

  private void addCustomResource(ObjectNode definition) throws IOException {
    JsonNode names = definition.at("/spec/names");
    for (JsonNode served : definition.at("/spec/versions")) {
      spec.withArray("/customresourcedefinitions/owned")
          .addObject()
          .put("name", definition.at("/metadata/name").asText())
          .put("version", served.path("name").asText())
          .put("kind", names.path("kind").asText())
          .put("displayName", names.path("kind").asText())
          .put("description", served.at("/schema/openAPIV3Schema/description").asText());
    }
    Path sample =
        repository.resolve("deploy/samples/%s.yaml".formatted(names.path("singular").asText()));
    if (Files.exists(sample)) {
      ObjectNode annotations = csv.withObject("/metadata/annotations");
      var examples = (ArrayNode) YAML.readTree(annotations.path("alm-examples").asText("[]"));
      examples.add(YAML.readTree(sample.toFile()));
      annotations.put("alm-examples", examples.toPrettyString());
    }
  }
}
