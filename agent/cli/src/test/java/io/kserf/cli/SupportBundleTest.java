package io.kserf.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.cli.kubectl.Kubectl;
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
    var bundle = new SupportBundle(new Kubectl("echo", List.of("token=s3cret, key k3y, s3cret")));
    bundle.addKubernetesState("fleet");
    bundle.save(file, List.of("s3cret", "", "k3y"));

    try (var zip = new ZipFile(file.toFile())) {
      var content = zip.getInputStream(zip.getEntry("agents.log")).readAllBytes();
      assertThat(new String(content, StandardCharsets.UTF_8))
          .startsWith("token=(secret), key (secret), (secret) logs");
    }
  }

  @Test
  void whatTheUserMayNotReadIsReplacedByTheError() throws IOException {
    var file = folder.resolve("fleet-report.zip");
    var bundle = new SupportBundle(new Kubectl(folder.resolve("none").toString(), List.of()));
    bundle.addKubernetesState("fleet");
    bundle.save(file, List.of());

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
    var bundle = new SupportBundle(new Kubectl("kubectl", List.of()));
    bundle.save(file, List.of());

    assertThatThrownBy(() -> bundle.save(file, List.of()))
        .isInstanceOf(FileAlreadyExistsException.class);
  }
}
