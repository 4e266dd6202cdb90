package io.kserf.operator.cluster.certificates;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.kserf.api.v1alpha1.cluster.IssuerRef;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.SecretCache;
import io.kserf.operator.kubernetes.Secrets;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests certificates from cert-manager: one for all agents and one for the operator.
 * cert-manager keeps each in a Secret.
 */
final class CertManagerClient {
  private static final ResourceDefinitionContext CERTIFICATES =
      new ResourceDefinitionContext.Builder()
          .withGroup("cert-manager.io")
          .withVersion("v1")
          .withKind("Certificate")
          .withPlural("certificates")
          .withNamespaced(true)
          .build();

  /** How often the Certificate objects are checked. */
  private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(15);

  /**
   * Without this limit, an unresponsive admission webhook would block the reconciliation for 10 s.
   */
  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  private static final Problem REQUEST_PENDING =
      Problem.temporary(
          "CertificatesPending",
          "cert-manager has not accepted the certificate requests yet: its admission webhook may be hanging");

  private static final Logger LOG = LoggerFactory.getLogger(CertManagerClient.class);

  private static final Executor VIRTUAL_THREADS =
      task -> Thread.ofVirtual().name("certificate-request").start(task);

  private final SecretCache secrets;
  private final Clock clock;

  /**
   * The latest requests, keyed by the cluster's UID and issuer. Deletions are keyed by the UID
   * alone.
   */
  private final Map<String, Request> requests = new ConcurrentHashMap<>();

  /**
   * @param refusal why Certificates could not be requested; empty if they were
   */
  private record Request(Instant startedAt, CompletableFuture<Optional<Problem>> refusal) {}

  CertManagerClient(SecretCache secrets, Clock clock) {
    this.secrets = secrets;
    this.clock = clock;
  }

  /**
   * Reads the certificates that the SerfCluster's issuer has issued.
   *
   * @param current the certificates in use, from which the result continues
   * @throws ProblemException if no usable certificates have been issued yet
   */
  ClusterCertificates read(
      SerfCluster cluster, Optional<ClusterCertificates> current, KubernetesClient client) {
    var issuer = Objects.requireNonNull(cluster.getSpec().agent().tls()).issuerRef();
    var refusal =
        Optional.ofNullable(requests.get(key(cluster, issuer)))
            .flatMap(last -> last.refusal().getNow(Optional.of(REQUEST_PENDING)));
    if (refusal.filter(problem -> problem != REQUEST_PENDING).isPresent()) {
      throw new ProblemException(refusal.get());
    }
    var agentsName = ResourceNames.agentTls(cluster);
    var operatorName = ResourceNames.operatorTls(cluster);
    var agents = tlsSecret(cluster, agentsName, client);
    var operator = tlsSecret(cluster, operatorName, client);
    if (agents.isEmpty() || operator.isEmpty()) {
      var message =
          "%s %s has not issued Certificate %s yet: the status of that Certificate shows why"
              .formatted(
                  issuer.kind(), issuer.name(), agents.isEmpty() ? agentsName : operatorName);
      throw new ProblemException(refusal.orElse(Problem.temporary("CertificatesPending", message)));
    }
    var unusable =
        "the certificates in Secrets %s and %s cannot be used together: both need tls.crt, tls.key in PKCS#8, and the ca.crt of the same authority; the previous certificates stay in use"
            .formatted(agentsName, operatorName);
    return ClusterCertificates.externallyIssued(
            current,
            agents.get(),
            operator.get(),
            CertificateRotation.serverName(cluster),
            clock.instant())
        .orElseThrow(() -> ProblemException.temporary("CertificatesUnusable", unusable));
  }

  /**
   * Requests certificates from cert-manager if the SerfCluster names an issuer. The request is
   * repeated periodically, in case someone has changed the Certificates. Waits for at most one
   * second.
   */
  void request(SerfCluster cluster, KubernetesClient client) {
    var tls = cluster.getSpec().agent().tls();
    if (tls == null) {
      return;
    }
    var issuer = tls.issuerRef();
    runNowAndThen(key(cluster, issuer), () -> requestCertificates(cluster, issuer, client));
  }

  /** Deletes the requests of a SerfCluster that no longer names an issuer. */
  void withdraw(SerfCluster cluster, KubernetesClient client) {
    runNowAndThen(cluster.getMetadata().getUid(), () -> deleteCertificates(cluster, client));
  }

  private void runNowAndThen(String key, Supplier<Optional<Problem>> work) {
    var now = clock.instant();
    requests
        .values()
        .removeIf(
            last ->
                last.refusal().isDone() && last.startedAt().isBefore(now.minus(REQUEST_INTERVAL)));
    var request = new Request(now, new CompletableFuture<>());
    if (requests.putIfAbsent(key, request) == null) {
      request.refusal().completeAsync(work, VIRTUAL_THREADS);
      request
          .refusal()
          .copy()
          .completeOnTimeout(
              Optional.of(REQUEST_PENDING), MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
  }

  private static String key(SerfCluster cluster, IssuerRef issuer) {
    return cluster.getMetadata().getUid() + issuer;
  }

  private static Optional<Problem> requestCertificates(
      SerfCluster cluster, IssuerRef issuer, KubernetesClient client) {
    var serverName = CertificateRotation.serverName(cluster);
    var clientName = IssuedCertificates.operatorName(serverName);
    try {
      applyCertificate(
          cluster, ResourceNames.agentTls(cluster), serverName, "server auth", issuer, client);
      applyCertificate(
          cluster, ResourceNames.operatorTls(cluster), clientName, "client auth", issuer, client);
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Optional.of(
          e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
              ? Problem.temporary(
                  "CertManagerMissing",
                  "spec.agent.tls.issuerRef needs cert-manager, which is not installed: install it, or remove spec.agent.tls")
              : Problem.temporary(
                  "CertificatesPending",
                  "certificates cannot be requested: " + ApiServerErrors.of(e)));
    }
  }

  private static Optional<Problem> deleteCertificates(
      SerfCluster cluster, KubernetesClient client) {
    try {
      for (var name :
          List.of(ResourceNames.agentTls(cluster), ResourceNames.operatorTls(cluster))) {
        client
            .genericKubernetesResources(CERTIFICATES)
            .inNamespace(cluster.getMetadata().getNamespace())
            .withName(name)
            .delete();
      }
    } catch (KubernetesClientException e) {
      LOG.warn(
          "SerfCluster {}: its Certificates cannot be deleted: {}",
          ResourceNames.pathOf(cluster),
          ApiServerErrors.of(e));
    }
    return Optional.empty();
  }

  private Optional<Map<String, String>> tlsSecret(
      SerfCluster cluster, String name, KubernetesClient client) {
    return secrets
        .find(cluster, name, client)
        .map(Secrets::texts)
        .filter(texts -> texts.containsKey("tls.crt") && texts.containsKey("tls.key"));
  }

  private static void applyCertificate(
      SerfCluster cluster,
      String name,
      String dnsName,
      String usage,
      IssuerRef issuer,
      KubernetesClient client) {
    Map<String, Object> spec =
        Map.of(
            "secretName", name,
            "secretTemplate", Map.of("labels", ResourceNames.labels(cluster)),
            "dnsNames", List.of(dnsName),
            "usages", List.of("digital signature", usage),
            "duration", IssuedCertificates.LIFETIME.toHours() + "h",
            "privateKey",
                Map.of(
                    "algorithm", "ECDSA",
                    "size", 256,
                    "encoding", "PKCS8",
                    "rotationPolicy", "Always"),
            "issuerRef",
                Map.of("name", issuer.name(), "kind", issuer.kind(), "group", issuer.group()));
    GenericKubernetesResource certificate =
        new GenericKubernetesResourceBuilder()
            .withApiVersion("cert-manager.io/v1")
            .withKind("Certificate")
            .withMetadata(ResourceNames.ownedMeta(cluster, name))
            .addToAdditionalProperties("spec", spec)
            .build();
    client
        .genericKubernetesResources(CERTIFICATES)
        .inNamespace(cluster.getMetadata().getNamespace())
        .resource(certificate)
        .fieldManager(ResourceNames.MANAGER)
        .forceConflicts()
        .serverSideApply();
  }
}
