package io.kserf.e2e;

import io.kserf.binaries.MissingPrerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An existing cluster, selected by {@code -De2e.kubeconfig} or else {@code KUBECONFIG}. Its nodes
 * pull the images that {@code -De2e.registry} and {@code -De2e.tag} specify.
 */
final class GivenCluster implements Cluster {
  private final Path kubeconfig;

  GivenCluster() {
    var named = System.getProperty("e2e.kubeconfig", "");
    var file =
        named.isEmpty() ? Optional.ofNullable(System.getenv("KUBECONFIG")) : Optional.of(named);
    kubeconfig =
        file.map(Path::of)
            .filter(Files::isReadable)
            .orElseThrow(
                () ->
                    MissingPrerequisite.skipOrFail(
                        "-De2e=kubeconfig needs a readable file: set -De2e.kubeconfig=FILE"));
  }

  @Override
  public Path kubeconfig() {
    return kubeconfig;
  }

  @Override
  public List<String> publish() {
    return Images.chart();
  }

  @Override
  public void close() {}
}
