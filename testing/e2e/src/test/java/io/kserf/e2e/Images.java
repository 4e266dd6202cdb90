package io.kserf.e2e;

import io.kserf.binaries.MissingPrerequisite;
import io.kserf.binaries.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The images from this build, or the images that {@code -De2e.registry} and {@code -De2e.tag}
 * specify.
 */
final class Images {
  static final String TAG = System.getProperty("e2e.tag");
  static final String REGISTRY = System.getProperty("e2e.registry");
  static final String ARCHITECTURE =
      System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
  static final String AGENT = REGISTRY + "/kserf:" + TAG;

  /** The image to which agents are upgraded. */
  static final String NEXT_AGENT = AGENT + "-next";

  private Images() {}

  /**
   * The arguments for {@code helm install kserf} that select this checkout's chart and the images
   * in {@code -De2e.registry}.
   */
  static List<String> chart() {
    return List.of(
        Repository.path("charts/kserf").toString(),
        "--namespace=" + Fleet.NAMESPACE,
        "--create-namespace",
        "--wait",
        "--set=cluster.create=true",
        "--set=operator.image.repository=%s/kserf-operator".formatted(REGISTRY),
        "--set=operator.image.tag=" + TAG);
  }

  /**
   * @param name kserf or kserf-operator
   */
  static Path archive(String name) {
    var file = Repository.path("deploy/images/target/%s-%s.tar".formatted(name, ARCHITECTURE));
    if (!Files.exists(file)) {
      throw MissingPrerequisite.skipOrFail(
          "there is no image %s: a line of deploy/images above may say why".formatted(file));
    }
    return file;
  }
}
