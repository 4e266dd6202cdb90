package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.doctor.Finding.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks of files: the keyring, the configuration, and files that time daemons create. */
@DisabledOnOs(OS.WINDOWS)
class FileChecksTest {
  private static final String KEY = "AAAAAAAAAAAAAAAAAAAAAA==";

  private final List<Finding> findings = new ArrayList<>();
  private final FileChecks checks = new FileChecks(findings::add);

  @TempDir Path folder;

  private Path file(String text, String permissions) throws IOException {
    Path file = Files.writeString(folder.resolve("file.json"), text);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
  }

  private static Finding only(List<Finding> findings) {
    assertThat(findings).hasSize(1);
    return findings.getFirst();
  }

  private Finding keyring(Path file) {
    findings.clear();
    checks.keyring(file);
    return only(findings);
  }

  @Test
  void aGoodKeyringIsNamedByFingerprints() throws IOException {
    var keyring = checks.keyring(file("[\"" + KEY + "\"]", "rw-------"));

    Finding finding = only(findings);

    assertThat(finding.verdict()).isEqualTo(Verdict.OK);
    assertThat(finding.found()).contains("sha256:").doesNotContain(KEY);
    assertThat(keyring.isEnabled()).isTrue();
  }

  @Test
  void aKeyringThatOthersMayReadIsWarnedOf() throws IOException {
    Finding finding = keyring(file("[\"" + KEY + "\"]", "rw-r-----"));

    assertThat(finding.verdict()).isEqualTo(Verdict.WARN);
    assertThat(finding.remedy()).startsWith("chmod 600 ");
  }

  @Test
  void anInvalidKeyringIsReportedWithTheReason() throws IOException {
    assertThat(keyring(folder.resolve("none")).found()).contains("no such file");
    assertThat(keyring(file("{}", "rw-------")).found()).contains("expected a list of strings");
    assertThat(keyring(file("[]", "rw-------")).found()).contains("has no keys");
    assertThat(keyring(file("[\"" + KEY + "\", \"short\"]", "rw-------")).found())
        .contains("key 2: illegal base64 data at input byte 4")
        .doesNotContain("short");
    assertThat(keyring(file("[\"AAAA\"]", "rw-------")).found())
        .contains("key 1: key size must be 16, 24 or 32 bytes");
  }

  @Test
  void aConfigurationThatTheAgentRefusesFailsWithTheSameMessage() throws IOException {
    var config =
        checks.config(List.of(file("{\"profile\": \"moon\"}", "rw-------").toString()), Map.of());

    assertThat(only(findings).found()).isEqualTo("Unknown profile: moon");
    assertThat(config).isEmpty();
  }

  @Test
  void aValidConfigurationIsKeptAndTheAgentsNotesBecomeWarnings() throws IOException {
    var config =
        checks.config(
            List.of(file("{\"rejoin_after_leave\": true}", "rw-------").toString()), Map.of());

    assertThat(findings).extracting(Finding::verdict).containsExactly(Verdict.OK, Verdict.WARN);
    assertThat(config).isPresent();
  }

  @Test
  void theKernelReportsWhetherTheClockIsSynchronised() {
    assertThat(clock(Optional.of(new KernelClock(true, 12_345))))
        .isEqualTo(Finding.ok("clock", "synchronised, at most 12 ms off"));
    assertThat(clock(Optional.of(new KernelClock(false, 0))).verdict()).isEqualTo(Verdict.WARN);
  }

  @Test
  void withoutTheKernelsAnswerFilesOfTimeDaemonsAreUsed() throws IOException {
    assertThat(clock(Optional.empty()).found()).startsWith("cannot detect");
    Files.createDirectories(folder.resolve("chrony"));
    assertThat(clock(Optional.empty()).found()).isEqualTo("chrony is in use");
    Files.createFile(
        Files.createDirectories(folder.resolve("systemd/timesync")).resolve("synchronized"));
    assertThat(clock(Optional.empty()).found()).startsWith("systemd-timesyncd");
  }

  private Finding clock(Optional<KernelClock> kernel) {
    return only(new ClockCheck(folder, kernel).run());
  }

  @Test
  void theKernelOfLinuxAnswers() {
    // Any result is valid, including none, because a sandbox may forbid the system call.
    assertThat(KernelClock.read())
        .satisfiesAnyOf(
            clock -> assertThat(clock).isEmpty(),
            clock -> assertThat(clock.orElseThrow().maxErrorMicros()).isNotNegative());
  }

  @Test
  void fewOpenFilesAndASmallMtuAreWarnedOf() {
    assertThat(LimitsCheck.openFiles("256").verdict()).isEqualTo(Verdict.WARN);
    assertThat(LimitsCheck.openFiles("unlimited").verdict()).isEqualTo(Verdict.OK);
    assertThat(LimitsCheck.mtu("eth0", 1_280).verdict()).isEqualTo(Verdict.WARN);
    assertThat(LimitsCheck.mtu("eth0", 1_500).verdict()).isEqualTo(Verdict.OK);
  }
}
