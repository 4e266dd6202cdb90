package io.kserf.operator.kubernetes.watches;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.impl.BaseClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an object that the operator reads. The parser skips all others without allocating
 * them, so an object of a megabyte costs no more memory than a small one. Immutable.
 */
public final class Fields {
  /** Whole objects. Use it only for objects that no tenant can write. */
  public static final Fields ALL =
      new Fields(JsonNodeFactory.instance.objectNode(), Long.MAX_VALUE);

  /** The largest size of a field of metadata or spec: its characters, and 8 for each value. */
  static final int MAX_SIZE = 16 << 10;

  /** The parser accepts whatever the API server has stored, and remembers no field names. */
  static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxNestingDepth(Integer.MAX_VALUE)
                  .build())
          .build();

  private static final int SIZE_OF_A_VALUE = 8;

  /** The property of the metadata that names an omitted field. */
  private static final String OMITTED = "omitted";

  private static final List<String> IDENTITY =
      List.of(
          "name",
          "namespace",
          "uid",
          "resourceVersion",
          "generation",
          "creationTimestamp",
          "deletionTimestamp");

  /** A path into one of these maps ends with a key, which may contain dots. */
  private static final Pattern PATH =
      Pattern.compile("(metadata\\.labels|metadata\\.annotations|data|binaryData)\\.(.+)");

  /** The names of the fields as a tree. A leaf selects everything below it. */
  private final ObjectNode selection;

  private final long maxSize;

  private Fields(ObjectNode selection, long maxSize) {
    this.selection = selection;
    this.maxSize = maxSize;
  }

  /**
   * Selects the metadata that identifies an object, and these fields.
   *
   * @param paths such as {@code spec.containers.ports}; a path applies to each element of a list
   */
  public static Fields of(String... paths) {
    var selection = JsonNodeFactory.instance.objectNode();
    IDENTITY.forEach(selection.putObject("metadata")::putObject);
    return new Fields(selection, MAX_SIZE).and(List.of(paths));
  }

  /** Selects these fields too. A path must not be a prefix of another selected path. */
  public Fields and(List<String> paths) {
    var more = selection.deepCopy();
    for (var path : paths) {
      var intoMap = PATH.matcher(path);
      var node = more;
      for (var name : (intoMap.matches() ? intoMap.group(1) : path).split("\\.", -1)) {
        node = node.withObjectProperty(name);
      }
      if (intoMap.matches()) {
        node.putObject(intoMap.group(2));
      }
    }
    return new Fields(more, maxSize);
  }

  /** The path of a field that the object lacks because the field was too large or malformed. */
  public static Optional<String> omittedFrom(HasMetadata object) {
    return Optional.ofNullable(
        (String) object.getMetadata().getAdditionalProperties().get(OMITTED));
  }

  /** Sets the largest size of a field of metadata or spec, instead of {@link #MAX_SIZE}. */
  public Fields withMaxSize(int size) {
    return new Fields(selection, size);
  }

  /**
   * Returns a client for one kind, whose requests and informers read only these fields. It uses the
   * connections of the given client, and must not be closed.
   */
  public <R extends HasMetadata> KubernetesClient trimmingClient(
      Class<R> type, KubernetesClient client) {
    var mapper =
        new ObjectMapper(JSON.copy())
            .registerModule(
                new SimpleModule()
                    .addDeserializer(type, deserializer(parser -> read(parser, type, client)))
                    .addDeserializer(
                        WatchEvent.class, deserializer(parser -> readEvent(parser, type, client))));
    var serialization = new KubernetesSerialization(mapper, false);
    return new KubernetesClientImpl(
        client.getHttpClient(),
        client.getConfiguration(),
        client.adapt(BaseClient.class)::getExecutor,
        serialization);
  }

  private static <T> JsonDeserializer<T> deserializer(StreamingClient.BodyReader<T> reader) {
    return new JsonDeserializer<>() {
      @Override
      public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        return reader.read(parser);
      }
    };
  }

  /** Reads an event of a watch. The API server writes the type of an event before its object. */
  WatchEvent readEvent(
      JsonParser parser, Class<? extends HasMetadata> type, KubernetesClient client)
      throws IOException {
    var event = new WatchEvent();
    while (parser.nextFieldName() instanceof String field) {
      parser.nextToken();
      if (field.equals("type")) {
        event.setType(parser.getText());
      } else if (!field.equals("object")) {
        parser.skipChildren();
      } else if ("ERROR".equals(event.getType())) {
        event.setObject(ALL.read(parser, Status.class, client));
      } else {
        event.setObject(read(parser, type, client));
      }
    }
    return event;
  }

  /** One object with a malformed spec or status must not end the list or watch of all others. */
  <R> R read(JsonParser parser, Class<R> type, KubernetesClient client) throws IOException {
    var object = read(parser);
    var serialization = client.getKubernetesSerialization();
    try {
      return serialization.convertValue(object, type);
    } catch (IllegalArgumentException _) {
      object.withObjectProperty("metadata").put(OMITTED, "spec");
    }
    try {
      return serialization.convertValue(object.without("spec"), type);
    } catch (IllegalArgumentException _) {
      object.withObjectProperty("metadata").put(OMITTED, "status");
      return serialization.convertValue(object.without("status"), type);
    }
  }

  /** Reads the object whose first token is the parser's current one, and no token after it. */
  ObjectNode read(JsonParser parser) throws IOException {
    var reader = new Reader(parser);
    var object = (ObjectNode) reader.read(selection, "", 0);
    if (reader.omitted != null) {
      object.withObjectProperty("metadata").put(OMITTED, reader.omitted);
    }
    return object;
  }

  private final class Reader {
    private final JsonParser parser;
    private long sizeLeft = Long.MAX_VALUE;
    private @Nullable String omitted;

    Reader(JsonParser parser) {
      this.parser = parser;
    }

    JsonNode read(JsonNode selected, String name, int depth) throws IOException {
      sizeLeft -= SIZE_OF_A_VALUE + name.length() + parser.getTextLength();
      var nodes = JsonNodeFactory.instance;
      return switch (parser.currentToken()) {
        case START_OBJECT -> readObject(selected, name, depth);
        case START_ARRAY -> readArray(selected, depth);
        case VALUE_STRING -> nodes.textNode(parser.getText());
        case VALUE_NUMBER_INT ->
            parser.getNumberValue() instanceof Integer small
                ? nodes.numberNode(small)
                : nodes.numberNode(parser.getBigIntegerValue());
        case VALUE_NUMBER_FLOAT -> nodes.numberNode(parser.getDoubleValue());
        case VALUE_TRUE, VALUE_FALSE -> nodes.booleanNode(parser.getBooleanValue());
        default -> nodes.nullNode();
      };
    }

    private JsonNode readObject(JsonNode selected, String name, int depth) throws IOException {
      boolean limitsFields = depth == 1 && (name.equals("metadata") || name.equals("spec"));
      var object = JsonNodeFactory.instance.objectNode();
      while (parser.nextFieldName() instanceof String field) {
        parser.nextToken();
        if (sizeLeft < 0 || !(selected.isEmpty() || selected.has(field))) {
          parser.skipChildren();
        } else if (limitsFields) {
          sizeLeft = maxSize;
          object.set(field, read(selected.path(field), field, depth + 1));
          if (sizeLeft < 0) {
            object.remove(field);
            omitted = name + "." + field;
          }
          sizeLeft = Long.MAX_VALUE;
        } else {
          object.set(field, read(selected.path(field), field, depth + 1));
        }
      }
      return object;
    }

    /** Elements without a selected field are left out, such as most variables of a container. */
    private JsonNode readArray(JsonNode selected, int depth) throws IOException {
      var array = JsonNodeFactory.instance.arrayNode();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        long before = sizeLeft;
        if (sizeLeft < 0) {
          parser.skipChildren();
          continue;
        }
        var element = read(selected, "", depth + 1);
        if (selected.isEmpty() || !element.isEmpty() || sizeLeft < 0) {
          array.add(element);
        } else {
          sizeLeft = before;
        }
      }
      return array;
    }
  }
}
