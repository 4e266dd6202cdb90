package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.FetchedBinary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the chart with Helm 4. The other tests use Helm 3. */
@Tag("full")
class Helm4Test {
  @Test
  void helm4MakesTheSameOfTheChart() throws IOException, InterruptedException {
    helm("lint", "--strict");
    var rendered =
        helm(
            "template",
            "kserf",
            "--no-hooks", // The Java binding for Helm 3 does not render hooks.
            "--namespace=kserf-system",
            "--kube-version=1.35.0",
            "--set=healing.enabled=true,monitoring.enabled=true,commonLabels.team=a");

    assertThat(ManifestObjects.parse(rendered))
        .isEqualTo(
            Rendered.with(
                Map.of(
                    "healing.enabled",
                    true,
                    "monitoring.enabled",
                    true,
                    "commonLabels.team",
                    "a")));
  }

  private static String helm(String... args) throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(FetchedBinary.HELM.orSkip().toString()));
    command.addAll(List.of(args));
    command.add(Rendered.CHART.toString());
    var process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
