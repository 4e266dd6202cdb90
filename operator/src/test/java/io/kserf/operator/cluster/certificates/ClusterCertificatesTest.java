package io.kserf.operator.cluster.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterCertificatesTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final String NAME = "agents.fleet.here.kserf.io";

  private final SecureRandom random = new SecureRandom();

  @Test
  void theAuthoritySignsTheCertificatesOfAgentsAndOperator() {
    var made = at(NOON, Map.of()).presented();

    assertThat(made.agents().isSignedBy(made.authority())).isTrue();
    assertThat(made.operator().isSignedBy(made.authority())).isTrue();
    assertThat(CertificateAuthority.dnsNames(made.agents().certificate())).containsExactly(NAME);
    assertThat(made.authority().getBasicConstraints()).isZero();
    assertThat(made.agents().certificate().getBasicConstraints()).isEqualTo(-1);
  }

  @Test
  void validCertificatesAreKept() {
    var made = at(NOON, Map.of());

    var later = at(NOON.plus(Duration.ofDays(59)), made.toData());

    assertThat(later.toData()).isEqualTo(made.toData());
    assertThat(later.proof()).isEmpty();
  }

  @Test
  void certificatesAreRenewedWhenAThirdOfTheirLifetimeIsLeft() {
    var made = at(NOON, Map.of());

    var later = at(NOON.plus(Duration.ofDays(61)), made.toData());

    assertThat(later.isSettled()).isTrue();
    assertThat(later.presented().authority()).isEqualTo(made.presented().authority());
    assertThat(later.presented().agents()).isNotEqualTo(made.presented().agents());
    assertThat(later.presented().operator()).isNotEqualTo(made.presented().operator());
  }

  @Test
  void anAuthorityInItsLastYearIsReplacedInStepsThatSurviveARestart() {
    var inItsLastYear = NOON.plus(Duration.ofDays(3650 - 300));
    var old = inItsLastYear(inItsLastYear);

    var both = again(inItsLastYear, again(inItsLastYear, old));
    assertThat(both.presented().authority()).isEqualTo(old.presented().authority());
    assertThat(both.next().orElseThrow().authority()).isNotEqualTo(old.presented().authority());
    assertThat(CertificateWithKey.parseCertificates(both.trusted())).hasSize(2);
    // If an agent accepts a certificate of the new authority, this proves that it trusts that
    // authority.
    var first = both.proof().orElseThrow();
    assertThat(first.certificate())
        .isEqualTo(both.next().orElseThrow().operator().certificatePem());
    assertThat(CertificateWithKey.parseCertificates(first.trusted())).hasSize(2);

    var switched = again(inItsLastYear, both.nextStep(inItsLastYear));
    assertThat(switched.presented().authority()).isEqualTo(both.next().orElseThrow().authority());
    assertThat(switched.previousAuthority()).contains(old.presented().authority());
    assertThat(CertificateWithKey.parseCertificates(switched.trusted())).hasSize(2);
    // If a client that trusts only the new authority can connect, this proves that the agent uses
    // its certificate.
    assertThat(CertificateWithKey.parseCertificates(switched.proof().orElseThrow().trusted()))
        .containsExactly(switched.presented().authority());

    var done = again(inItsLastYear, switched.nextStep(inItsLastYear));
    assertThat(done.isSettled()).isTrue();
    assertThat(done.presented().authority()).isEqualTo(switched.presented().authority());
    assertThat(CertificateWithKey.parseCertificates(done.trusted()))
        .containsExactly(done.presented().authority());
    assertThat(done.toData()).doesNotContainKeys("next-ca.crt", "last-ca.crt", "since");
  }

  @Test
  void certificatesInUseAreRenewedHoweverLongANewAuthorityTakes() {
    var begin = NOON.plus(Duration.ofDays(3650 - 300));
    var both = again(begin, inItsLastYear(begin));

    var later = again(begin.plus(Duration.ofDays(80)), both);

    assertThat(later.presented().authority()).isEqualTo(both.presented().authority());
    assertThat(later.presented().areValid(NAME, begin.plus(Duration.ofDays(120)), Duration.ZERO))
        .isTrue();
  }

  @Test
  void eachNewAnnotationRenewsTheAuthorityOnce() {
    var made = at(NOON, Map.of());

    var both = requested(made, "leaked in May");
    assertThat(both.next()).isPresent();
    var done =
        requested(requested(both, "leaked in May").nextStep(NOON).nextStep(NOON), "leaked in May");

    assertThat(done.isSettled()).isTrue();
    assertThat(done.presented().authority()).isNotEqualTo(made.presented().authority());
    assertThat(requested(done, "").isSettled()).isTrue();
    assertThat(requested(done, "again").isSettled()).isFalse();
  }

  @Test
  void aClusterSwitchesToAnIssuersCertificatesAndBackLikeToANewAuthority() {
    var made = at(NOON, Map.of());
    var theirs = IssuedCertificates.create(NAME, NOON, random);

    var both = issued(Optional.of(made), theirs);
    assertThat(both.presented()).isEqualTo(made.presented());
    var done = issued(Optional.of(both.nextStep(NOON).nextStep(NOON)), theirs);
    assertThat(done.isSettled()).isTrue();
    assertThat(done.presented().authority()).isEqualTo(theirs.authority());
    assertThat(done.toData()).doesNotContainKey("ca.key");

    var back = again(NOON, done);
    assertThat(back.presented().authority()).isEqualTo(theirs.authority());
    assertThat(back.next()).isPresent();
  }

  @Test
  void anIssuersCertificatesOfTwoAuthoritiesAreNotAccepted() {
    var one = IssuedCertificates.create(NAME, NOON, random);
    var other = IssuedCertificates.create(NAME, NOON, random);

    assertThat(
            ClusterCertificates.externallyIssued(
                Optional.empty(),
                secret(one, one.agents()),
                secret(other, other.operator()),
                NAME,
                NOON))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ca.crt", "ca.key", "agents.crt", "agents.key", "operator.key"})
  void damagedCertificatesAreNotRead(String name) {
    var damaged = new HashMap<>(at(NOON, Map.of()).toData());
    damaged.put(name, "-----BEGIN NOTHING-----");

    assertThat(ClusterCertificates.read(damaged, NOON)).isEmpty();
  }

  @Test
  void aCertificateForAnotherClusterIsNotUsed() {
    var other =
        ClusterCertificates.selfIssued(
            Optional.empty(), "agents.other.here.kserf.io", "", NOON, random);

    var mine = again(NOON, other);

    assertThat(mine.presented().authority()).isEqualTo(other.presented().authority());
    assertThat(CertificateAuthority.dnsNames(mine.presented().agents().certificate()))
        .containsExactly(NAME);
  }

  private ClusterCertificates at(Instant now, Map<String, String> data) {
    return ClusterCertificates.selfIssued(
        ClusterCertificates.read(data, now), NAME, "", now, random);
  }

  /** As a restarted operator reads them. */
  private ClusterCertificates again(Instant now, ClusterCertificates before) {
    return at(now, before.toData());
  }

  private ClusterCertificates requested(ClusterCertificates before, String request) {
    return ClusterCertificates.selfIssued(Optional.of(before), NAME, request, NOON, random);
  }

  private ClusterCertificates issued(
      Optional<ClusterCertificates> held, IssuedCertificates theirs) {
    return ClusterCertificates.externallyIssued(
            held, secret(theirs, theirs.agents()), secret(theirs, theirs.operator()), NAME, NOON)
        .orElseThrow();
  }

  private static Map<String, String> secret(
      IssuedCertificates certificates, CertificateWithKey identity) {
    return Map.of(
        "ca.crt",
        CertificateWithKey.toPem(List.of(certificates.authority())),
        "tls.crt",
        identity.certificatePem(),
        "tls.key",
        identity.keyPem());
  }

  /** An old authority with new certificates. */
  private ClusterCertificates inItsLastYear(Instant now) {
    var authority =
        CertificateAuthority.create("old", NOON, IssuedCertificates.AUTHORITY_LIFETIME, random);
    return ClusterCertificates.first(IssuedCertificates.issue(authority, NAME, now), "", now);
  }
}
