package io.kserf.operator.certificates;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.connection.RpcCredentials;
import io.kserf.operator.conditions.Listing;
import io.kserf.operator.conditions.Problem;
import io.kserf.operator.kubernetes.ClusterCache;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.SecretCache;
import io.kserf.operator.kubernetes.Secrets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a cluster's certificates, replaces those that are missing, damaged or about to expire, and
 * rolls out a new authority step by step, see {@link ClusterCertificates}. Each step is written to
 * the operator's own Secret before any agent gets it. If that Secret is deleted, it is written
 * again from memory: agents trust no other authority.
 */
public final class CertificateRotation {
  /** The annotation that requests a new authority whenever its value changes. */
  public static final String RENEW_ANNOTATION = "kserf.io/renew-authority";

  /** How long a step may take, beyond the kubelets' delay, before the status reports it. */
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);

  /** How often the expiry of certificates is checked. They are renewed days before it. */
  private static final Duration EXPIRY_CHECK_INTERVAL = Duration.ofMinutes(1);

  private static final int LISTED_NAMES = 10;
  private static final Logger LOG = LoggerFactory.getLogger(CertificateRotation.class);

  private final SecretCache secrets;
  private final CertManagerClient certManagerClient;
  private final SecureRandom random;
  private final Clock clock;

  /** The certificates as they were last written. */
  private final ClusterCache<ClusterCertificates> lastWritten = new ClusterCache<>();

  private final ClusterCache<CachedState> lastRead = new ClusterCache<>();

  /**
   * The certificates in a cluster's Secret, cached: to check them means to verify signatures, and a
   * busy cluster is reconciled ten times a second.
   *
   * @param version of the Secret
   */
  private record CachedState(
      String version, String request, Instant checkedAt, CertificateState certificateState) {
    boolean isCurrent(String version, String request, Instant now) {
      return !version.isEmpty()
          && this.version.equals(version)
          && this.request.equals(request)
          && now.isBefore(checkedAt.plus(EXPIRY_CHECK_INTERVAL));
    }
  }

  public CertificateRotation(SecretCache secrets, SecureRandom random, Clock clock) {
    this.secrets = secrets;
    this.certManagerClient = new CertManagerClient(secrets, clock);
    this.random = random;
    this.clock = clock;
  }

  /**
   * Requests certificates from cert-manager, if the SerfCluster names an issuer. If it no longer
   * does, the requests are deleted as long as those certificates are in use.
   */
  public void request(SerfCluster cluster, KubernetesClient client) {
    certManagerClient.request(cluster, client);
    if (cluster.getSpec().agent().tls() == null && hasForeignAuthority(cluster, client)) {
      certManagerClient.withdraw(cluster, client);
    }
  }

  private boolean hasForeignAuthority(SerfCluster cluster, KubernetesClient client) {
    return secrets
        .find(cluster, ResourceNames.certificates(cluster), client)
        .filter(secret -> !secret.getData().containsKey(IssuedCertificates.AUTHORITY_KEY))
        .isPresent();
  }

  /** Reads the certificates as they are. */
  public CertificateState read(SerfCluster cluster, KubernetesClient client) {
    var now = clock.instant();
    var secret = secrets.find(cluster, ResourceNames.certificates(cluster), client);
    var version = secret.map(it -> it.getMetadata().getResourceVersion()).orElse("");
    var issuer = certManagerClient.read(cluster, client);
    var cached = lastRead.get(cluster).filter(it -> it.isCurrent(version, request(cluster), now));
    if (issuer instanceof CertManagerClient.SelfSigned && cached.isPresent()) {
      return cached.get().certificateState();
    }
    var current =
        secret
            .flatMap(it -> ClusterCertificates.read(Secrets.texts(it), now))
            .or(() -> lastWritten.get(cluster));
    var name = serverName(cluster);
    return switch (issuer) {
      case CertManagerClient.SelfSigned() -> {
        var own = ClusterCertificates.selfIssued(current, name, request(cluster), now, random);
        var certificateState = new CertificateState(own, version, Optional.empty());
        lastRead.put(cluster, new CachedState(version, request(cluster), now, certificateState));
        yield certificateState;
      }
      case CertManagerClient.Issued(Map<String, String> agents, Map<String, String> operator) -> {
        var issued = ClusterCertificates.externallyIssued(current, agents, operator, name, now);
        yield new CertificateState(
            issued.orElseGet(() -> currentOrSelfIssued(current, name, now)),
            version,
            issued.isPresent()
                ? Optional.empty()
                : Optional.of(CertManagerClient.unusable(cluster)));
      }
      case CertManagerClient.Waiting(Problem problem) ->
          new CertificateState(
              currentOrSelfIssued(current, name, now), version, Optional.of(problem));
    };
  }

  /**
   * Until the issuer answers, the cluster uses its own authority. The issuer's replaces it later,
   * like any new authority.
   */
  private ClusterCertificates currentOrSelfIssued(
      Optional<ClusterCertificates> current, String name, Instant now) {
    return current.orElseGet(() -> ClusterCertificates.selfIssued(current, name, "", now, random));
  }

  /**
   * Takes the next step if all agents have followed the last one. It must be written before any
   * agent gets it.
   *
   * @param connections to all agents
   * @return the certificates to write, present and trust from now on
   */
  public CertificateState advance(
      SerfCluster cluster, CertificateState current, AgentConnections connections) {
    var certificates = current.certificates();
    var proof = certificates.proof();
    var waitingFor =
        proof
            .map(it -> connections.agentsNotAccepting(rpcCredentials(cluster, it)))
            .orElse(List.of());
    if (proof.isEmpty()) {
      connections.stopTrustProbe();
    } else if (waitingFor.isEmpty() && !current.version().isEmpty()) {
      certificates = certificates.nextStep(clock.instant());
      LOG.info(
          "SerfCluster {}: certificates: {}",
          ResourceNames.pathOf(cluster),
          certificates.stepDescription());
    }
    return new CertificateState(
        certificates,
        current.version(),
        current.problem().or(() -> overdueStep(current, waitingFor)));
  }

  private Optional<Problem> overdueStep(CertificateState current, List<String> waitingFor) {
    var since = current.certificates().since();
    return waitingFor.isEmpty() || clock.instant().isBefore(since.plus(STEP_TIMEOUT))
        ? Optional.empty()
        : Optional.of(
            Problem.temporary(
                "AuthorityChangePending",
                "a new certificate authority waits for %d agents: %s (each has to be reached, with"
                        .formatted(
                            waitingFor.size(), Listing.ofFirst(LISTED_NAMES, waitingFor, ", "))
                    + " the files that its kubelet brings); until then the old one is trusted, too"));
  }

  public void write(SerfCluster cluster, CertificateState next, KubernetesClient client) {
    secrets.write(
        cluster,
        new SecretBuilder()
            .withMetadata(ResourceNames.meta(cluster, ResourceNames.certificates(cluster)))
            .editMetadata()
            .withOwnerReferences(ResourceNames.ownerReferenceTo(cluster))
            // If two operators write, one fails, and reads what the other has written.
            .withResourceVersion(next.version().isEmpty() ? null : next.version())
            .endMetadata()
            .withType("Opaque")
            .withData(Secrets.data(next.certificates().toData()))
            .build(),
        client);
    lastWritten.put(cluster, next.certificates());
  }

  private static RpcCredentials rpcCredentials(
      SerfCluster cluster, ClusterCertificates.Proof proof) {
    return new RpcCredentials(
        "", proof.trusted(), proof.certificate(), proof.key(), serverName(cluster));
  }

  /** The DNS name in the certificates of a cluster's agents. */
  public static String serverName(SerfCluster cluster) {
    return IssuedCertificates.serverName(
        ResourceNames.nameOf(cluster), cluster.getMetadata().getNamespace());
  }

  private static String request(SerfCluster cluster) {
    return Optional.ofNullable(cluster.getMetadata().getAnnotations())
        .flatMap(all -> Optional.ofNullable(all.get(RENEW_ANNOTATION)))
        .orElse("");
  }

  /**
   * The certificates of a cluster, and the Secret that holds them.
   *
   * @param certificates as they should be written
   * @param version of the Secret that they were read from; empty if there is none
   * @param problem for users
   */
  public record CertificateState(
      ClusterCertificates certificates, String version, Optional<Problem> problem) {}
}
