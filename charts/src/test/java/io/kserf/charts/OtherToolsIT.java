package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.GoProgram;
import io.kserf.binaries.LocalApiServer;
import io.kserf.binaries.Repository;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Validates the samples in docs/guides/other-healers.md against the CRDs of the tools that they are
 * for.
 */
@Tag("full")
class OtherToolsIT {
  @TempDir private Path folder;

  @Test
  void toolsTakeTheirSamples() {
    try (var cluster = new LocalApiServer(folder)) {
      cluster.kubectl("create", "namespace", "capi");
      assertAccepted(
          "NodeHealthCheck",
          cluster,
          GoProgram.sourcesOrSkip("github.com/medik8s/node-healthcheck-operator@v0.12.0")
              .resolve("config/crd/bases/remediation.medik8s.io_nodehealthchecks.yaml"));
      assertAccepted(
          "MachineHealthCheck",
          cluster,
          GoProgram.sourcesOrSkip("sigs.k8s.io/cluster-api@v1.14.2")
              .resolve("core/config/crd/bases/cluster.x-k8s.io_machinehealthchecks.yaml"));
    }
  }

  private static void assertAccepted(String kind, LocalApiServer cluster, Path definition) {
    cluster.kubectl("create", "-f", definition.toString());
    cluster.kubectl("wait", "--for=condition=Established", "-f", definition.toString());

    var created =
        cluster.run(sample(kind), "create", "--dry-run=server", "--validate=strict", "-f", "-");

    assertThat(created.exit()).as(created.text()).isZero();
  }

  private static String sample(String kind) {
    var page = Repository.read(Repository.path("docs/guides/other-healers.md"));
    var sample =
        Pattern.compile(
            "```yaml\n(apiVersion: [^\n]+\nkind: " + kind + "\n.*?)```", Pattern.DOTALL);
    var found = sample.matcher(page);
    assertThat(found.find()).as(kind).isTrue();
    return found.group(1);
  }
}
