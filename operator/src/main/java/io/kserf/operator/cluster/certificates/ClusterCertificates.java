package io.kserf.operator.cluster.certificates;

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
 * All certificates of one SerfCluster. An authority is replaced in three steps: first both
 * authorities are trusted, then the certificates of the new authority are presented, and finally
 * the old authority is no longer trusted. Each step waits until all agents have completed the
 * previous one, so no peer ever receives a certificate that it does not trust, even after a
 * restart.
 *
 * @param presented the certificates that the agents and the operator present
 * @param next the certificates of a new authority, which is trusted but not presented yet
 * @param previousAuthority an authority whose certificates may still be presented
 * @param request the last value of the annotation that requests a new authority; empty if none
 * @param since when the current step started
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
   * An agent has completed a step if it accepts this certificate and presents a certificate that
   * {@code trusted} has signed.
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
   * Returns certificates of the operator's own authority. The certificates and the authority are
   * renewed before they expire, and the authority also on request.
   *
   * @param current the certificates in use, if any
   * @param request a new authority is created whenever this changes to a non-empty value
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
   * Returns certificates that an external authority has issued.
   *
   * @param current the certificates in use, if any
   * @param agents the contents of the agents' TLS Secret
   * @param operator the contents of the operator's TLS Secret
   * @return empty if the certificates are invalid or do not have the same authority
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
   * Starts a change to these certificates. The presented certificates are replaced immediately if
   * the new ones have the same authority, or if no peer can accept the presented ones any more.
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
      return this; // The previous change must finish first.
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

  /** Returns the next step. Call it after all agents have given the {@link #proof}. */
  public ClusterCertificates nextStep(Instant now) {
    var replaced = next.map(_ -> presented.authority());
    return new ClusterCertificates(
        next.orElse(presented), Optional.empty(), replaced, request, now);
  }

  /** Describes the current step for the log. */
  public String stepDescription() {
    return next.isPresent()
        ? "trusting a new authority in addition to the old one"
        : previousAuthority.isPresent()
            ? "presenting certificates of the new authority"
            : "settled";
  }

  /** The contents of the Secret in which the operator stores the certificates. */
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
