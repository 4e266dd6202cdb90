package io.kserf.cli.kubectl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.cli.SupportBundle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupportBundleTest {
  @TempDir Path folder;

  @Test
  void secretsAreRedactedEverywhere() throws IOException {
    var file = folder.resolve("fleet-report.zip");
    try (var bundle = new SupportBundle(file, List.of("s3cret", "", "k3y"))) {
      bundle.add("agents.log", "token=s3cret, key k3y, s3cret");
    }

    try (var zip = new ZipFile(file.toFile())) {
      var content = zip.getInputStream(zip.getEntry("agents.log")).readAllBytes();
      assertThat(new String(content, StandardCharsets.UTF_8))
          .isEqualTo("token=(secret), key (secret), (secret)");
    }
  }

  @Test
  void whatTheUserMayNotReadIsReplacedByTheError() throws IOException {
    var file = folder.resolve("fleet-report.zip");
    try (var bundle = new SupportBundle(file, List.of())) {
      bundle.describe("fleet", new Kubectl(folder.resolve("none").toString(), List.of()));
    }

    try (var zip = new ZipFile(file.toFile())) {
      assertThat(zip.size()).isEqualTo(9);
      var content = zip.getInputStream(zip.getEntry("cluster.yaml")).readAllBytes();
      assertThat(new String(content, StandardCharsets.UTF_8))
          .startsWith("kubectl get serfcluster fleet --output=yaml: cannot run ");
    }
  }

  @Test
  void anExistingReportIsNotOverwritten() throws IOException {
    var file = folder.resolve("fleet-report.zip");
    new SupportBundle(file, List.of()).close();

    assertThatThrownBy(() -> new SupportBundle(file, List.of()))
        .isInstanceOf(FileAlreadyExistsException.class);
  }
}
