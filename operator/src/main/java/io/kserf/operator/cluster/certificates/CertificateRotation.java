package io.kserf.operator.cluster.certificates;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.connection.RpcCredentials;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Listing;
import io.kserf.operator.kubernetes.ClusterCache;
import io.kserf.operator.kubernetes.SecretCache;
import io.kserf.operator.kubernetes.Secrets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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

  /**
   * How long a step may take before the status reports it. This allows for the kubelet's delay in
   * updating Secrets.
   */
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);

  /** How often certificates are checked for expiry. They are renewed days before they expire. */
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
   * The cached certificates of a cluster. Checking them means verifying signatures, and a busy
   * cluster is reconciled ten times per second.
   *
   * @param version the resource version of the Secret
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
   * Requests certificates from cert-manager if the SerfCluster names an issuer. If the issuer was
   * removed while its certificates are still in use, deletes the Certificate objects.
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

  /** Reads the current certificates, and renews them if necessary. */
  public CertificateState read(SerfCluster cluster, KubernetesClient client) {
    var now = clock.instant();
    var secret = secrets.find(cluster, ResourceNames.certificates(cluster), client);
    var version = secret.map(it -> it.getMetadata().getResourceVersion()).orElse("");
    boolean hasIssuer = cluster.getSpec().agent().tls() != null;
    var cached = lastRead.get(cluster).filter(it -> it.isCurrent(version, request(cluster), now));
    if (!hasIssuer && cached.isPresent()) {
      return cached.get().certificateState();
    }
    var current =
        secret
            .flatMap(it -> ClusterCertificates.read(Secrets.texts(it), now))
            .or(() -> lastWritten.get(cluster));
    var name = serverName(cluster);
    if (!hasIssuer) {
      var own = ClusterCertificates.selfIssued(current, name, request(cluster), now, random);
      var state = new CertificateState(own, version, Optional.empty());
      lastRead.put(cluster, new CachedState(version, request(cluster), now, state));
      return state;
    }
    try {
      return new CertificateState(
          certManagerClient.read(cluster, current, client), version, Optional.empty());
    } catch (ProblemException e) {
      // Until the issuer answers, the cluster uses its own authority, which is replaced later.
      var interim =
          current.orElseGet(() -> ClusterCertificates.selfIssued(current, name, "", now, random));
      return new CertificateState(interim, version, Optional.of(e.problem()));
    }
  }

  /**
   * Takes the next step if all agents have completed the previous one. The result must be written
   * before any agent receives it.
   *
   * @return the certificates to write, present and trust from now on
   */
  public CertificateState advance(
      SerfCluster cluster, CertificateState current, AgentConnections connections) {
    var certificates = current.certificates();
    var proof = certificates.proof();
    var name = serverName(cluster);
    var waitingFor =
        proof
            .map(it -> new RpcCredentials("", it.trusted(), it.certificate(), it.key(), name))
            .map(connections::agentsNotAccepting)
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
    if (waitingFor.isEmpty() || clock.instant().isBefore(since.plus(STEP_TIMEOUT))) {
      return Optional.empty();
    }
    var message =
        "the change of certificate authority is waiting for %d agents: %s (each must be reachable and have the updated Secret); until then the old authority is also trusted"
            .formatted(waitingFor.size(), Listing.ofFirst(LISTED_NAMES, waitingFor, ", "));
    return Optional.of(Problem.temporary("AuthorityChangePending", message));
  }

  public void write(SerfCluster cluster, CertificateState next, KubernetesClient client) {
    var secret =
        Secrets.owned(cluster, ResourceNames.certificates(cluster), next.certificates().toData());
    // If two operators write at once, one of them fails and reads what the other has written.
    secret.getMetadata().setResourceVersion(next.version().isEmpty() ? null : next.version());
    secrets.write(cluster, secret, client);
    lastWritten.put(cluster, next.certificates());
  }

  /** The DNS name in the certificates of a cluster's agents. */
  public static String serverName(SerfCluster cluster) {
    return "agents.%s.%s.kserf.io"
        .formatted(ResourceNames.nameOf(cluster), cluster.getMetadata().getNamespace());
  }

  private static String request(SerfCluster cluster) {
    return ResourceNames.annotation(cluster, RENEW_ANNOTATION);
  }

  /**
   * The certificates of a cluster, and the Secret that holds them.
   *
   * @param certificates the certificates to write
   * @param version the resource version of the Secret that they were read from; empty if there is
   *     none
   * @param problem the problem to report in the status
   */
  public record CertificateState(
      ClusterCertificates certificates, String version, Optional<Problem> problem) {}
}
