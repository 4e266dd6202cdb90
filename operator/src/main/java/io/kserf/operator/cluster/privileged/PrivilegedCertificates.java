package io.kserf.operator.cluster.privileged;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.agents.connection.RpcCredentials;
import io.kserf.operator.cluster.certificates.CertificateRotation;
import io.kserf.operator.cluster.certificates.ClusterCertificates;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.SecretCache;
import io.kserf.operator.kubernetes.Secrets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The certificates between the operator and the privileged pods. They have their own authority,
 * also with cert-manager: nodes and applications hold a client certificate of the agents'
 * authority, and a shared issuer may sign for anyone. The pods get only a server certificate, which
 * TLS does not accept from a client.
 */
public final class PrivilegedCertificates {
  /** Each step of a change of authority lasts this long, so that kubelets can update the Secret. */
  public static final Duration STEP = Duration.ofMinutes(5);

  private static final String SERVER_NAME = "privileged.kserf.io";

  private PrivilegedCertificates() {}

  /** Creates or renews both Secrets, and returns the operator's credentials. */
  static RpcCredentials apply(
      SerfCluster cluster, SecretCache secrets, KubernetesClient client, Instant now) {
    var operatorSecret = ResourceNames.nameOf(cluster) + "-privileged-authority";
    var podSecret = PrivilegedDaemonSet.nameOf(ResourceNames.nameOf(cluster));
    for (var name : List.of(operatorSecret, podSecret)) {
      if (secrets.conflicting(cluster, name, client).isPresent()) {
        throw new KubernetesClientException("Secret " + name + " has another owner: delete it");
      }
    }
    var current =
        secrets
            .find(cluster, operatorSecret, client)
            .flatMap(secret -> ClusterCertificates.read(Secrets.texts(secret), now));
    var next =
        next(current, ResourceNames.annotation(cluster, CertificateRotation.RENEW_ANNOTATION), now);
    secrets.write(cluster, Secrets.owned(cluster, operatorSecret, next.toData()), client);
    secrets.write(cluster, Secrets.owned(cluster, podSecret, forPods(next)), client);
    return forOperator(next);
  }

  /**
   * @param request a new authority is created whenever this changes
   */
  public static ClusterCertificates next(
      Optional<ClusterCertificates> current, String request, Instant now) {
    var renewed =
        ClusterCertificates.selfIssued(current, SERVER_NAME, request, now, new SecureRandom());
    return renewed.isSettled() || now.isBefore(renewed.since().plus(STEP))
        ? renewed
        : renewed.nextStep(now);
  }

  public static Map<String, String> forPods(ClusterCertificates certificates) {
    return Map.of(
        "tls.crt",
        certificates.agentsCertificate(),
        "tls.key",
        certificates.agentsKey(),
        "ca.crt",
        certificates.trusted());
  }

  public static RpcCredentials forOperator(ClusterCertificates certificates) {
    return certificates.credentials("", SERVER_NAME);
  }
}
