package io.kserf.operator.kubernetes.watches;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor.RequestTags;
import io.fabric8.kubernetes.client.utils.URLUtils;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Reads pods, ConfigMaps and other built-in kinds whose size and number a tenant controls, and that
 * no schema of Kserf can bound. The fabric8 client holds a whole response in memory, and healing
 * has no time for small pages. This client parses a response as it arrives, and holds only the
 * selected {@link Fields} of one object.
 *
 * <p>Immutable. Requests block, and throw {@link KubernetesClientException} if they fail.
 *
 * @param <R> the kind
 */
public final class StreamingClient<R extends HasMetadata> {
  private static final String PAGE_SIZE = "500";

  /** The API server ends each watch after this time, so that it checks the credentials again. */
  private static final String WATCH_SECONDS = "600";

  private final KubernetesClient client;
  private final Class<R> type;
  private final Fields fields;
  private final String namespace;
  private final Map<String, String> parameters;

  interface BodyReader<T> {
    T read(JsonParser parser) throws IOException;
  }

  private StreamingClient(
      KubernetesClient client,
      Class<R> type,
      Fields fields,
      String namespace,
      Map<String, String> parameters) {
    this.client = client;
    this.type = type;
    this.fields = fields;
    this.namespace = namespace;
    this.parameters = parameters;
  }

  /** Selects the objects of a kind in all namespaces. */
  public static <R extends HasMetadata> StreamingClient<R> of(
      KubernetesClient client, Class<R> type, Fields fields) {
    return new StreamingClient<>(client, type, fields, "", Map.of());
  }

  public StreamingClient<R> inNamespace(String name) {
    return new StreamingClient<>(client, type, fields, name, parameters);
  }

  public StreamingClient<R> withLabels(String selector) {
    return with("labelSelector", selector);
  }

  public StreamingClient<R> withFields(String selector) {
    return with("fieldSelector", selector);
  }

  /** Lists from the API server's cache, as kubelets and controllers do. */
  public StreamingClient<R> fromCache() {
    return with("resourceVersion", "0");
  }

  /** Has the API server check a patch without storing it. */
  public StreamingClient<R> dryRun() {
    return with("dryRun", "All");
  }

  private StreamingClient<R> with(String parameter, String value) {
    var more = new TreeMap<>(parameters);
    more.put(parameter, value);
    return new StreamingClient<>(client, type, fields, namespace, more);
  }

  /** Passes each selected object to the consumer, and returns the list's resource version. */
  public long list(Consumer<R> consumer) {
    var page = parameters.containsKey("resourceVersion") ? this : with("limit", PAGE_SIZE);
    while (true) {
      var metadata = send(page.request(""), parser -> readList(parser, consumer));
      var next = metadata.path("continue").asText();
      if (next.isEmpty()) {
        return metadata.path("resourceVersion").asLong();
      }
      page = page.with("continue", next);
    }
  }

  /**
   * Returns the selected objects. Stops reading, and returns none, if their sizes exceed a limit.
   */
  public Optional<List<R>> listUpTo(int limit, ToIntFunction<? super R> sizeOf) {
    var objects = new ArrayList<R>();
    var size = new AtomicInteger();
    try {
      list(
          object -> {
            if (size.addAndGet(sizeOf.applyAsInt(object)) > limit) {
              throw new TooLargeException();
            }
            objects.add(object);
          });
      return Optional.of(objects);
    } catch (TooLargeException _) {
      return Optional.empty();
    }
  }

  private static final class TooLargeException extends RuntimeException {}

  /** Returns the first selected objects, at most {@code limit}. */
  public List<R> first(long limit) {
    var objects = new ArrayList<R>();
    send(with("limit", Long.toString(limit)).request(""), parser -> readList(parser, objects::add));
    return objects;
  }

  private JsonNode readList(JsonParser parser, Consumer<R> consumer) throws IOException {
    JsonNode metadata = null;
    parser.nextToken();
    while (parser.nextFieldName() instanceof String field) {
      if (parser.nextToken() == JsonToken.START_ARRAY && field.equals("items")) {
        while (parser.nextToken() == JsonToken.START_OBJECT) {
          consumer.accept(fields.read(parser, type, client));
        }
      } else if (field.equals("metadata")) {
        metadata = Fields.ALL.read(parser);
      } else {
        parser.skipChildren();
      }
    }
    if (metadata == null) {
      throw new IOException("the response is not a list");
    }
    return metadata;
  }

  /** Passes the changes after a version to the consumer, until the API server ends the watch. */
  void watch(long version, Runnable onConnected, BiConsumer<Watcher.Action, R> consumer) {
    var request =
        with("watch", "true")
            .with("allowWatchBookmarks", "true")
            .with("timeoutSeconds", WATCH_SECONDS)
            .with("resourceVersion", Long.toString(version))
            .request("");
    send(
        request,
        parser -> {
          onConnected.run();
          while (parser.nextToken() == JsonToken.START_OBJECT) {
            var event = fields.readEvent(parser, type, client);
            if (event.getObject() instanceof Status failure) {
              throw new KubernetesClientException(failure);
            }
            consumer.accept(Watcher.Action.valueOf(event.getType()), type.cast(event.getObject()));
          }
          return parser;
        });
  }

  /** Reads an object of the namespace; empty if it does not exist. */
  public Optional<R> get(String name) {
    try {
      return Optional.of(send(request("/" + encode(name)), this::readOnlyObject));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Patches an object of the namespace, and returns the result.
   *
   * @param path the object's name, optionally followed by {@code /status}
   */
  public R patch(String path, PatchType patchType, String patch) {
    var request = with("fieldManager", ResourceNames.MANAGER).request("/" + path);
    return send(request.patch(patchType.getContentType(), patch), this::readOnlyObject);
  }

  /** Sets one annotation, unless the object has been replaced by another of the same name. */
  public R annotate(String name, String uid, String annotation, String value) {
    var metadata = Map.of("uid", uid, "annotations", Map.of(annotation, value));
    return patch(name, PatchType.JSON_MERGE, Json.write(Map.of("metadata", metadata)));
  }

  private R readOnlyObject(JsonParser parser) throws IOException {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      throw new IOException("the response is not an object");
    }
    return fields.read(parser, type, client);
  }

  private HttpRequest.Builder request(String path) {
    var version = HasMetadata.getApiVersion(type);
    var collection =
        URLUtils.pathJoin(
            client.getMasterUrl().toString(),
            version.contains("/") ? "apis" : "api",
            version,
            (namespace.isEmpty() ? "" : "namespaces/" + namespace + "/")
                + HasMetadata.getPlural(type));
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    parameters.forEach((name, value) -> query.add(name + "=" + encode(value)));
    return client
        .getHttpClient()
        .newHttpRequestBuilder()
        .uri(collection + path + query)
        .timeout(
            ((RequestTags) client.getHttpClient()).getTag(RequestConfig.class).getRequestTimeout(),
            TimeUnit.MILLISECONDS);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private <T> T send(HttpRequest.Builder builder, BodyReader<T> reader) {
    var request = builder.build();
    var pending = client.getHttpClient().sendAsync(request, InputStream.class);
    try {
      var response = pending.get();
      if (!response.isSuccessful()) {
        throw refusal(request, response);
      }
      return read(response.body(), reader);
    } catch (IOException | ExecutionException e) {
      throw new KubernetesClientException(
          "the request for " + this + " has failed", e, -1, null, request);
    } catch (InterruptedException e) {
      pending.cancel(true);
      Thread.currentThread().interrupt();
      throw new KubernetesClientException("interrupted while waiting for the API server", e);
    }
  }

  /** A complete body is not closed, because another request may be using its connection by then. */
  private static <T> T read(InputStream body, BodyReader<T> reader) throws IOException {
    try (var parser =
        Fields.JSON.createParser(new InputStreamReader(body, StandardCharsets.UTF_8))) {
      var result = reader.read(parser);
      body.transferTo(OutputStream.nullOutputStream());
      return result;
    } catch (IOException | RuntimeException e) {
      body.close();
      throw e;
    }
  }

  private static KubernetesClientException refusal(
      HttpRequest request, HttpResponse<InputStream> response) throws IOException {
    var message =
        Json.read(new String(response.body().readAllBytes(), StandardCharsets.UTF_8))
            .map(status -> status.path("message").textValue())
            .orElse("status " + response.code());
    var status = new StatusBuilder().withCode(response.code()).withMessage(message).build();
    return new KubernetesClientException(message, null, response.code(), status, request);
  }

  /** The plural of the kind, followed by the namespace if there is one. */
  @Override
  public String toString() {
    return HasMetadata.getPlural(type) + (namespace.isEmpty() ? "" : "." + namespace);
  }
}
