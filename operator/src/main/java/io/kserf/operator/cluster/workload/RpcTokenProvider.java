package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.cluster.encryption.KeyringState;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.SecretCache;
import io.kserf.operator.kubernetes.Secrets;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * Finds a cluster's RPC token, or generates one if there is none. An existing token is never
 * replaced.
 */
public final class RpcTokenProvider {
  private static final int TOKEN_BYTES = 32;

  private final SecretCache secrets;
  private final SecureRandom random;

  public RpcTokenProvider(SecretCache secrets, SecureRandom random) {
    this.secrets = secrets;
    this.random = random;
  }

  public AgentCredentials credentials(
      SerfCluster cluster, KeyringState keys, KubernetesClient client) {
    return new AgentCredentials(token(cluster, client), keys.keyring(), keys.problem());
  }

  private String token(SerfCluster cluster, KubernetesClient client) {
    return secrets
        .find(cluster, ResourceNames.rpc(cluster), client)
        .flatMap(secret -> Secrets.text(secret, AgentConfiguration.RPC_FILE))
        .flatMap(Json::read)
        .map(json -> json.path(AgentConfiguration.RPC_AUTH).asText())
        .filter(token -> !token.isEmpty())
        .orElseGet(this::newToken);
  }

  private String newToken() {
    var bytes = new byte[TOKEN_BYTES];
    random.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
