package io.kserf.operator.cluster.certificates;

import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of the agents and the operator of one SerfCluster, and the authority that signed
 * them. All agents share one DNS name, as a node's address may change.
 *
 * @param signer the authority's private key, which never leaves the operator; null for an external
 *     authority
 */
public record IssuedCertificates(
    X509Certificate authority,
    @Nullable PrivateKey signer,
    CertificateWithKey agents,
    CertificateWithKey operator) {
  /** The authority's key in a Secret, if the operator has it. */
  static final String AUTHORITY_KEY = "ca.key";

  /**
   * The lifetime of the agents' and the operator's certificates. They are renewed when a third of
   * it is left.
   */
  public static final Duration LIFETIME = Duration.ofDays(90);

  /** Lifetime of the operator's own authority, which is replaced when a year is left. */
  static final Duration AUTHORITY_LIFETIME = Duration.ofDays(3650);

  static final Duration AUTHORITY_RENEWAL = Duration.ofDays(365);

  private static final int NAME_BYTES = 4;

  /** The name in the operator's certificate for a cluster. */
  static String operatorName(String serverName) {
    return "operator." + serverName;
  }

  /** Creates a new authority and issues certificates with it. */
  static IssuedCertificates create(String serverName, Instant now, SecureRandom random) {
    // The name has a random suffix, because users and TLS libraries confuse authorities with the
    // same name.
    var name = new byte[NAME_BYTES];
    random.nextBytes(name);
    return issue(
        CertificateAuthority.create(
            "kserf authority " + HexFormat.of().formatHex(name), now, AUTHORITY_LIFETIME, random),
        serverName,
        now);
  }

  static IssuedCertificates issue(CertificateAuthority authority, String serverName, Instant now) {
    var identity = authority.identity();
    return new IssuedCertificates(
        identity.certificate(),
        identity.key(),
        issueForAgents(authority, serverName, now),
        issueForOperator(authority, serverName, now));
  }

  /** Whether both certificates are valid now and stay valid for this long. */
  boolean areValid(String serverName, Instant now, Duration atLeast) {
    return isValid(agents, serverName, now, atLeast)
        && isValid(operator, operatorName(serverName), now, atLeast);
  }

  /** The same authority, with new certificates in place of those that expire soon. */
  IssuedCertificates renewed(String serverName, Instant now, SecureRandom random) {
    if (signer == null) {
      return this;
    }
    var issuer =
        new CertificateAuthority(new CertificateWithKey(List.of(authority), signer), random);
    var minLifetime = LIFETIME.dividedBy(3);
    return new IssuedCertificates(
        authority,
        signer,
        isValid(agents, serverName, now, minLifetime)
            ? agents
            : issueForAgents(issuer, serverName, now),
        isValid(operator, operatorName(serverName), now, minLifetime)
            ? operator
            : issueForOperator(issuer, serverName, now));
  }

  /** Whether the authority is the operator's own and is not due for renewal. */
  boolean canSign(Instant now) {
    return signer != null
        && authority.getNotAfter().toInstant().isAfter(now.plus(AUTHORITY_RENEWAL))
        && !authority.getNotBefore().toInstant().isAfter(now);
  }

  boolean hasSameAuthorityAs(IssuedCertificates other) {
    return authority.equals(other.authority);
  }

  private boolean isValid(
      CertificateWithKey certificate, String dnsName, Instant now, Duration atLeast) {
    return certificate.isValidFor(now, atLeast)
        && certificate.isSignedBy(authority)
        && CertificateAuthority.dnsNames(certificate.certificate()).contains(dnsName);
  }

  private static CertificateWithKey issueForAgents(
      CertificateAuthority authority, String serverName, Instant now) {
    return authority.issue(
        "kserf agents", serverName, KeyPurposeId.id_kp_serverAuth, now, LIFETIME);
  }

  private static CertificateWithKey issueForOperator(
      CertificateAuthority authority, String serverName, Instant now) {
    return authority.issue(
        "kserf operator", operatorName(serverName), KeyPurposeId.id_kp_clientAuth, now, LIFETIME);
  }

  /** Reads the result of {@link #write}. Empty if any part is missing or damaged. */
  static Optional<IssuedCertificates> read(Map<String, String> data, String prefix) {
    var authority = CertificateWithKey.parseCertificates(data.get(prefix + "ca.crt"));
    var signer =
        CertificateWithKey.read(data.get(prefix + "ca.crt"), data.get(prefix + AUTHORITY_KEY));
    boolean damaged = data.containsKey(prefix + AUTHORITY_KEY) && signer.isEmpty();
    var agents =
        CertificateWithKey.read(data.get(prefix + "agents.crt"), data.get(prefix + "agents.key"));
    var operator =
        CertificateWithKey.read(
            data.get(prefix + "operator.crt"), data.get(prefix + "operator.key"));
    if (authority.isEmpty() || damaged || agents.isEmpty() || operator.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new IssuedCertificates(
            authority.getFirst(),
            signer.map(CertificateWithKey::key).orElse(null),
            agents.get(),
            operator.get()));
  }

  void write(Map<String, String> data, String prefix) {
    data.put(prefix + "ca.crt", CertificateWithKey.toPem(List.of(authority)));
    if (signer != null) {
      data.put(prefix + AUTHORITY_KEY, new CertificateWithKey(List.of(authority), signer).keyPem());
    }
    put(data, prefix + "agents", agents);
    put(data, prefix + "operator", operator);
  }

  private static void put(Map<String, String> data, String name, CertificateWithKey identity) {
    data.put(name + ".crt", identity.certificatePem());
    data.put(name + ".key", identity.keyPem());
  }

  /** Omits the keys. */
  @Override
  public String toString() {
    return "IssuedCertificates[%s]".formatted(authority.getSubjectX500Principal());
  }
}
