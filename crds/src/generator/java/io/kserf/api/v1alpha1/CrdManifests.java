package io.kserf.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.crdv2.generator.CRDPostProcessor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceConversionBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.service.SerfService;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The CRDs as they are generated from the Java types. */
final class CrdManifests {
  private static final List<Class<? extends HasMetadata>> KINDS =
      List.of(
          SerfCluster.class,
          SerfEvent.class,
          SerfFence.class,
          SerfHandler.class,
          SerfHealing.class,
          SerfHealingPolicy.class,
          SerfQuery.class,
          SerfService.class,
          SerfMemberSlice.class);

  /** Kinds that require a spec. A SerfCluster does not, as all its fields have defaults. */
  private static final Set<Class<? extends HasMetadata>> REQUIRED_SPEC =
      Set.of(
          SerfEvent.class,
          SerfFence.class,
          SerfHandler.class,
          SerfHealing.class,
          SerfHealingPolicy.class,
          SerfQuery.class,
          SerfService.class);

  /** Counters that grow without bound. Every other integer is small. */
  private static final Set<String> INT64 =
      Set.of("observedGeneration", "lamportTime", "tolerationSeconds");

  /**
   * Lists whose entries have an identity: server-side apply then merges them by it. Lists of
   * members have one writer, and their managed fields would double their size.
   */
  private static final Map<String, List<String>> MAP_LISTS =
      Map.of(
          "conditions",
          List.of("type"),
          "ports",
          List.of("name"),
          "env",
          List.of("name"),
          "volumes",
          List.of("mountPath"));

  /**
   * Unordered lists of plain values, to which each field manager can add its own. All other lists
   * are replaced as a whole, like the tolerations of a pod.
   */
  private static final Set<String> SETS = Set.of("names", "nodeLabelsAsTags", "additional");

  /**
   * The API server accepts times that Java cannot parse, and one unreadable object would stop the
   * watch of its kind (findings/fabric8-date-time-list.sh).
   */
  private static final String JAVA_INSTANT =
      "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$";

  private CrdManifests() {}

  /** The YAML of each file, by the file's name. */
  static Map<String, String> generate() {
    var streams = new TreeMap<String, ByteArrayOutputStream>();
    new CRDGenerator()
        .customResourceClasses(KINDS)
        .withPostProcessor(
            new CRDPostProcessor() {
              @Override
              public HasMetadata process(HasMetadata crd, String version) {
                return finish((CustomResourceDefinition) crd);
              }
            })
        .withOutput(new Output(streams))
        .generate();
    var files = new TreeMap<String, String>();
    streams.forEach((name, bytes) -> files.put(fileName(name), yaml(bytes)));
    return files;
  }

  static void write(Path folder) throws IOException {
    Files.createDirectories(folder);
    for (var file : generate().entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
  }

  private static String fileName(String crdName) {
    return crdName.substring(0, crdName.indexOf('.')) + ".yaml";
  }

  /** Writes integers without a fraction, as the API server stores them. */
  private static String yaml(ByteArrayOutputStream bytes) {
    return bytes
        .toString(StandardCharsets.UTF_8)
        .replaceAll("(?m)^( *(?:minimum|maximum): -?\\d+)\\.0$", "$1")
        .replaceFirst(
            "^# .*\n", "# Generated from the Java types in crds: see CrdManifestsTest.\n");
  }

  /** Adds what annotations cannot express. */
  private static CustomResourceDefinition finish(CustomResourceDefinition crd) {
    var kind =
        KINDS.stream()
            .filter(type -> HasMetadata.getKind(type).equals(crd.getSpec().getNames().getKind()))
            .findFirst()
            .orElseThrow();
    crd.getMetadata().setLabels(new TreeMap<>(Map.of("app.kubernetes.io/part-of", "kserf")));
    // The API server would add these defaults, so tools that compare manifests would always see a
    // difference.
    crd.getSpec().getNames().setListKind(kind.getSimpleName() + "List");
    crd.getSpec().setConversion(new CustomResourceConversionBuilder().withStrategy("None").build());
    for (var version : crd.getSpec().getVersions()) {
      var root = version.getSchema().getOpenAPIV3Schema();
      root.setDescription(kind.getAnnotation(JsonClassDescription.class).value());
      var properties = root.getProperties();
      properties.forEach(CrdManifests::finish);
      if (kind == SerfMemberSlice.class) {
        properties.keySet().retainAll(Set.of("members"));
      }
      withoutRules(properties.get("status"));
      if (kind == SerfHealing.class || kind == SerfFence.class) {
        // The fields are copies of a policy's, which were validated there.
        properties.get("spec").getProperties().values().forEach(CrdManifests::withoutRules);
      }
      if (kind == SerfHealingPolicy.class) {
        withoutMachineActions(properties.get("spec").getProperties().get("grayFailures"));
      }
      describe(properties.get("spec"), "The desired state.");
      describe(properties.get("status"), "The current state, written by the operator.");
      if (kind == SerfCluster.class) {
        // Only SerfMemberSlices have these fields of a member.
        var listed = properties.get("status").getProperties().get("members").getItems().getSchema();
        listed.getProperties().remove("zone");
        // Every field has a default, so an omitted spec is complete.
        properties.get("spec").setDefault(JsonNodeFactory.instance.objectNode());
      } else if (REQUIRED_SPEC.contains(kind)) {
        root.setRequired(List.of("spec"));
      }
      if (kind != SerfMemberSlice.class) {
        // Flux, Helm and Argo CD must not consider an object ready before the operator has seen it.
        properties
            .get("status")
            .setDefault(JsonNodeFactory.instance.objectNode().put("observedGeneration", -1));
      }
      version.setAdditionalPrinterColumns(inOrder(version.getAdditionalPrinterColumns(), kind));
    }
    return crd;
  }

  /**
   * Removes the rules from a status: its values were validated in a spec, and rules on lists would
   * exceed the API server's cost limit.
   */
  private static void withoutRules(@Nullable JSONSchemaProps schema) {
    if (schema == null) {
      return;
    }
    schema.setXKubernetesValidations(null);
    if (schema.getItems() != null) {
      withoutRules(schema.getItems().getSchema());
    }
    if (schema.getProperties() != null) {
      schema.getProperties().values().forEach(CrdManifests::withoutRules);
    }
  }

  /**
   * Removes fence and deleteMachine from the steps for a degraded node, and from their rules,
   * because the API server rejects a CRD whose rules mention an unknown field.
   */
  private static void withoutMachineActions(JSONSchemaProps grayFailures) {
    var step = grayFailures.getProperties().get("steps").getItems().getSchema();
    var exactlyOneAction = step.getXKubernetesValidations().getFirst();
    for (var action : List.of("fence", "deleteMachine")) {
      step.getProperties().remove(action);
      exactlyOneAction.setRule(
          exactlyOneAction.getRule().replace(", has(self." + action + ")", ""));
      for (var rule : grayFailures.getXKubernetesValidations()) {
        rule.setRule(rule.getRule().replace(" || has(step." + action + ")", ""));
        rule.setMessage(rule.getMessage().replace(", " + action, ""));
      }
    }
    // Without strict field validation, the API server prunes a fence and finds a step with no
    // action.
    exactlyOneAction.setMessage(
        "a step does exactly one thing, such as cordon or taint; a degraded node still runs its pods, so grayFailures.steps cannot have fence or deleteMachine");
  }

  private static void describe(JSONSchemaProps schema, String description) {
    if (schema != null) {
      schema.setDescription(description);
    }
  }

  private static void finish(String name, JSONSchemaProps schema) {
    if ("integer".equals(schema.getType())) {
      schema.setFormat(INT64.contains(name) ? "int64" : "int32");
    }
    if ("date-time".equals(schema.getFormat())) {
      schema.setPattern(JAVA_INSTANT);
    }
    if ("array".equals(schema.getType())) {
      var items = schema.getItems().getSchema();
      schema.setXKubernetesListType(listType(name, items));
      schema.setXKubernetesListMapKeys(MAP_LISTS.get(name));
      finish("", items);
    }
    if (schema.getXKubernetesValidations() != null) {
      schema.setXKubernetesValidations(distinct(schema.getXKubernetesValidations()));
    }
    if (schema.getProperties() != null) {
      schema.getProperties().forEach(CrdManifests::finish);
    }
  }

  private static String listType(String name, JSONSchemaProps items) {
    if (MAP_LISTS.containsKey(name)) {
      return "map";
    }
    return SETS.contains(name) && "string".equals(items.getType()) ? "set" : "atomic";
  }

  /** A record's rules come twice, from the field and from its accessor. */
  private static List<ValidationRule> distinct(List<ValidationRule> rules) {
    return new ArrayList<>(new LinkedHashSet<>(rules));
  }

  /** Restores the columns' order in the type, as the generator sorts them by path. */
  private static List<CustomResourceColumnDefinition> inOrder(
      List<CustomResourceColumnDefinition> columns, Class<?> kind) {
    var order = new HashMap<String, Integer>();
    for (var column : kind.getAnnotationsByType(AdditionalPrinterColumn.class)) {
      order.put(column.name(), order.size());
    }
    // The API server omits a priority of 0.
    columns.stream()
        .filter(column -> Objects.equals(column.getPriority(), 0))
        .forEach(column -> column.setPriority(null));
    return columns.stream()
        .sorted(Comparator.comparing(column -> order.getOrDefault(column.getName(), 0)))
        .toList();
  }

  private record Output(Map<String, ByteArrayOutputStream> streams)
      implements CRDGenerator.CRDOutput<ByteArrayOutputStream> {
    @Override
    public ByteArrayOutputStream outputFor(String crdName) {
      return streams.computeIfAbsent(crdName, name -> new ByteArrayOutputStream());
    }

    @Override
    public void close() {}
  }
}
