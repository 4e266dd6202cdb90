package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.ResourceNames;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads and builds Secrets that contain text. */
public final class Secrets {
  private Secrets() {}

  /** Reads from the API server, not from a cache. */
  public static Optional<Secret> read(SerfCluster cluster, String name, KubernetesClient client) {
    var namespace = cluster.getMetadata().getNamespace();
    return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get());
  }

  public static Optional<String> text(Secret secret, String key) {
    return Optional.ofNullable(secret.getData()).map(data -> data.get(key)).map(Secrets::decoded);
  }

  /** The decoded texts, by key. */
  public static Map<String, String> texts(Secret secret) {
    var texts = new TreeMap<String, String>();
    secret.getData().forEach((key, value) -> texts.put(key, decoded(value)));
    return texts;
  }

  private static String decoded(String value) {
    return new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
  }

  /** A Secret that the cluster owns, with these texts by key. */
  public static Secret owned(SerfCluster cluster, String name, Map<String, String> texts) {
    var secret = new SecretBuilder().withMetadata(ResourceNames.ownedMeta(cluster, name));
    texts.forEach((key, text) -> secret.addToData(key, encoded(text)));
    return secret.withType("Opaque").build();
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
