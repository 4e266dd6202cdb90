package io.kserf.operator.handler.reload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.handler.Reload;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.messages.KeyRef;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.RpcRequest;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The settings of a SerfHandler, with the values of the Secrets that its request names. Immutable.
 */
final class ReloadSettings {
  private static final int MAX_VALUE_BYTES = 256 << 10;

  private final SerfHandler handler;
  private final Reload spec;
  private final Value header;
  private final Value authorities;

  /**
   * @param version a digest of the text, salted with the Secret's UID
   */
  private record Value(String text, String version) {}

  /**
   * Reads the Secrets from the API server.
   *
   * @throws ProblemException if a Secret or its key is missing
   */
  ReloadSettings(SerfHandler handler, Reload spec, KubernetesClient client) {
    this.handler = handler;
    this.spec = spec;
    var namespace = handler.getMetadata().getNamespace();
    var http = Optional.ofNullable(spec.http());
    var none = new Value("", "");
    header =
        http.map(Reload.Request::header)
            .map(it -> read(it.secretKeyRef(), namespace, client))
            .orElse(none);
    authorities =
        http.map(Reload.Request::tls)
            .map(Reload.Tls::caSecretKeyRef)
            .map(ref -> read(ref, namespace, client))
            .orElse(none);
  }

  private static Value read(KeyRef ref, String namespace, KubernetesClient client) {
    var secret =
        StreamingClient.of(client, Secret.class, Fields.of("data." + ref.key()))
            .inNamespace(namespace)
            .get(ref.name());
    var bytes =
        Base64.getDecoder().decode(secret.map(it -> it.getData().get(ref.key())).orElse(""));
    if (bytes.length == 0 || bytes.length > MAX_VALUE_BYTES) {
      throw ProblemException.temporary(
          "SecretNotFound",
          "spec.reload.http needs a Secret %s with a key %s of at most %d KiB"
              .formatted(ref.name(), ref.key(), MAX_VALUE_BYTES >> 10));
    }
    var text = new String(bytes, UTF_8).strip();
    return new Value(text, Digest.of(secret.orElseThrow().getMetadata().getUid(), text));
  }

  /** Changes with the spec, and with the header's value. */
  String version() {
    var metadata = handler.getMetadata();
    return Digest.of(metadata.getUid(), String.valueOf(metadata.getGeneration()), header.version());
  }

  RpcRequest.ReloadPod requestFor(ReloadablePod pod, PodFiles files) {
    ReloadRpc.Action action =
        spec.signal() instanceof Reload.Signal signal
            ? new ReloadRpc.Signal(
                signal.name().name(), Objects.requireNonNullElse(signal.program(), ""))
            : httpFor(Objects.requireNonNull(spec.http()), pod, files);
    return new RpcRequest.ReloadPod(
        ResourceNames.pathOf(handler),
        pod.target(),
        files.snapshotVersion(),
        files.version(),
        version(),
        action);
  }

  private ReloadRpc.Http httpFor(Reload.Request http, ReloadablePod pod, PodFiles files) {
    var headers = new HashMap<String, String>();
    var body = "";
    if (http.body() == Reload.Body.CLOUD_EVENT && http.method() != Reload.Method.GET) {
      headers.put("Content-Type", "application/cloudevents+json");
      body =
          Json.write(
              Map.of(
                  "specversion",
                  "1.0",
                  "type",
                  "io.kserf.reload",
                  "source",
                  "/serfhandlers/" + ResourceNames.pathOf(handler),
                  "id",
                  files.snapshotVersion()));
    }
    if (http.header() != null) {
      headers.put(http.header().name(), header.text());
    }
    var tls = Objects.requireNonNullElse(http.tls(), new Reload.Tls(null, null, false));
    return new ReloadRpc.Http(
        http.method().name(),
        (http.tls() == null ? "http://" : "https://") + pod.address() + http.path(),
        headers,
        body,
        new ReloadRpc.Tls(
            authorities.text(),
            Objects.requireNonNullElse(tls.serverName(), ""),
            tls.insecureSkipVerify()),
        Durations.parse(http.timeout()),
        http.header() == null && !pod.mounts().usesSecrets());
  }
}
