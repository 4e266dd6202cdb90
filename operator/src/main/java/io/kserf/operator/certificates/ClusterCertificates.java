package io.kserf.operator.certificates;

import io.kserf.operator.agents.connection.RpcCredentials;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All certificates of one SerfCluster. An authority is replaced in three steps: both are trusted;
 * the new one's certificates are presented; the old one is no longer trusted. Each step waits until
 * all agents have followed the last one. So no peer is ever presented a certificate that it does
 * not trust, even if it restarts.
 *
 * @param presented the certificates that agents and operator present
 * @param next certificates of a new authority, which peers begin to trust; not presented yet
 * @param previousAuthority an authority whose certificates may still be presented
 * @param request the last value of the annotation that requests a new authority; empty if none
 * @param since when the current step began
 */
public record ClusterCertificates(
    IssuedCertificates presented,
    Optional<IssuedCertificates> next,
    Optional<X509Certificate> previousAuthority,
    String request,
    Instant since) {
  private static final String NEXT_PREFIX = "next-";
  private static final String PREVIOUS_AUTHORITY = "last-ca.crt";
  private static final String REQUEST = "request";
  private static final String SINCE = "since";

  /**
   * An agent has followed a step if it accepts this certificate and presents one that {@code
   * trusted} has signed.
   */
  public record Proof(String trusted, String certificate, String key) {}

  /** The first certificates of a cluster. */
  static ClusterCertificates first(IssuedCertificates certificates, String request, Instant now) {
    return new ClusterCertificates(certificates, Optional.empty(), Optional.empty(), request, now);
  }

  /** Reads the result of {@link #toData}; empty if it is damaged. */
  public static Optional<ClusterCertificates> read(Map<String, String> data, Instant now) {
    var next = IssuedCertificates.read(data, NEXT_PREFIX);
    var previous =
        CertificateWithKey.parseCertificates(data.get(PREVIOUS_AUTHORITY)).stream().findFirst();
    var request = data.getOrDefault(REQUEST, "");
    return IssuedCertificates.read(data, "")
        .map(
            presented ->
                new ClusterCertificates(presented, next, previous, request, since(data, now)));
  }

  private static Instant since(Map<String, String> data, Instant now) {
    try {
      return Instant.parse(data.getOrDefault(SINCE, ""));
    } catch (DateTimeException e) {
      return now;
    }
  }

  /**
   * Certificates of the operator's own authority. Certificates and authority are renewed before
   * they expire, and the authority on request.
   *
   * @param current empty if there are none yet
   * @param request a new authority is created whenever this changes to a value that is not empty
   */
  public static ClusterCertificates selfIssued(
      Optional<ClusterCertificates> current,
      String serverName,
      String request,
      Instant now,
      SecureRandom random) {
    if (current.isEmpty()) {
      return first(IssuedCertificates.create(serverName, now, random), request, now);
    }
    var renewed = current.get().renewed(serverName, now, random);
    boolean isRequested = !request.isEmpty() && !request.equals(renewed.request());
    boolean isRequestDue = isRequested && renewed.isSettled();
    var newest = renewed.next().orElse(renewed.presented());
    var wanted =
        !newest.canSign(now) || isRequestDue
            ? IssuedCertificates.create(serverName, now, random)
            : newest.renewed(serverName, now, random);
    var changed = renewed.changeTo(wanted, serverName, now);
    return isRequestDue ? changed.withRequest(request) : changed;
  }

  /** Renews the presented certificates, which must not expire during a long step. */
  private ClusterCertificates renewed(String serverName, Instant now, SecureRandom random) {
    return new ClusterCertificates(
        presented.renewed(serverName, now, random), next, previousAuthority, request, since);
  }

  /**
   * Certificates that another authority issued.
   *
   * @param current empty if there are none yet
   * @param agents certificate, key and authority under the keys of a TLS Secret
   * @param operator as agents
   * @return empty if they cannot be used, or do not fit together
   */
  public static Optional<ClusterCertificates> externallyIssued(
      Optional<ClusterCertificates> current,
      Map<String, String> agents,
      Map<String, String> operator,
      String serverName,
      Instant now) {
    var authority = CertificateWithKey.parseCertificates(agents.get("ca.crt")).stream().findFirst();
    var agentsPair = CertificateWithKey.read(agents.get("tls.crt"), agents.get("tls.key"));
    var operatorPair = CertificateWithKey.read(operator.get("tls.crt"), operator.get("tls.key"));
    if (authority.isEmpty() || agentsPair.isEmpty() || operatorPair.isEmpty()) {
      return Optional.empty();
    }
    var issued =
        new IssuedCertificates(authority.get(), null, agentsPair.get(), operatorPair.get());
    if (!issued.areValid(serverName, now, Duration.ZERO)) {
      return Optional.empty();
    }
    return current
        .map(previous -> previous.changeTo(issued, serverName, now))
        .or(() -> Optional.of(first(issued, "", now)));
  }

  private ClusterCertificates withRequest(String value) {
    return new ClusterCertificates(presented, next, previousAuthority, value, since);
  }

  /**
   * Begins a change to these certificates. The presented ones are replaced at once if the new ones
   * have the same authority, or if no peer can accept the presented ones any more.
   */
  ClusterCertificates changeTo(IssuedCertificates wanted, String serverName, Instant now) {
    if (!presented.areValid(serverName, now, Duration.ZERO)) {
      return wanted.hasSameAuthorityAs(presented)
          ? new ClusterCertificates(wanted, next, previousAuthority, request, since)
          : first(wanted, request, now);
    }
    if (wanted.hasSameAuthorityAs(presented)) {
      return new ClusterCertificates(wanted, Optional.empty(), previousAuthority, request, since);
    }
    if (previousAuthority.isPresent()) {
      return this; // One change after the other.
    }
    boolean isUnderWay = next.filter(wanted::hasSameAuthorityAs).isPresent();
    return new ClusterCertificates(
        presented, Optional.of(wanted), previousAuthority, request, isUnderWay ? since : now);
  }

  /** Whether no authority is being replaced. */
  public boolean isSettled() {
    return next.isEmpty() && previousAuthority.isEmpty();
  }

  /** What every agent must prove before the next step; empty if there is none. */
  public Optional<Proof> proof() {
    if (next.isPresent()) {
      return Optional.of(proof(trusted(), next.get()));
    }
    return previousAuthority.map(
        old -> proof(CertificateWithKey.toPem(List.of(presented.authority())), presented));
  }

  private static Proof proof(String trusted, IssuedCertificates certificates) {
    return new Proof(
        trusted, certificates.operator().certificatePem(), certificates.operator().keyPem());
  }

  /** The next step, after all agents have given the {@link #proof}. */
  public ClusterCertificates nextStep(Instant now) {
    var replaced = next.map(_ -> presented.authority());
    return new ClusterCertificates(
        next.orElse(presented), Optional.empty(), replaced, request, now);
  }

  /** In words, for a log. */
  public String stepDescription() {
    return next.isPresent()
        ? "trusting a new authority beside the old one"
        : previousAuthority.isPresent()
            ? "presenting certificates of the new authority"
            : "settled";
  }

  /** For a Secret of the operator's own. */
  public Map<String, String> toData() {
    var data = new TreeMap<String, String>();
    presented.write(data, "");
    next.ifPresent(certificates -> certificates.write(data, NEXT_PREFIX));
    previousAuthority.ifPresent(
        old -> data.put(PREVIOUS_AUTHORITY, CertificateWithKey.toPem(List.of(old))));
    if (!request.isEmpty()) {
      data.put(REQUEST, request);
    }
    if (!isSettled()) {
      data.put(SINCE, since.toString());
    }
    return data;
  }

  /** The certificates of all trusted authorities, in PEM. */
  public String trusted() {
    var all = new ArrayList<X509Certificate>();
    all.add(presented.authority());
    next.ifPresent(certificates -> all.add(certificates.authority()));
    previousAuthority.ifPresent(all::add);
    return CertificateWithKey.toPem(all);
  }

  public String agentsCertificate() {
    return presented.agents().certificatePem();
  }

  public String agentsKey() {
    return presented.agents().keyPem();
  }

  public String operatorCertificate() {
    return presented.operator().certificatePem();
  }

  public String operatorKey() {
    return presented.operator().keyPem();
  }

  /** The credentials with which the operator connects to the agents. */
  public RpcCredentials credentials(String token, String serverName) {
    return new RpcCredentials(token, trusted(), operatorCertificate(), operatorKey(), serverName);
  }
}
