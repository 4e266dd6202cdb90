package io.kserf.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.binaries.MissingPrerequisite;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** An unpacked image archive that can run without a container engine. */
final class UnpackedImage {

  final Path archive;
  final Path root;
  final JsonNode config;

  private UnpackedImage(Path archive, Path root, JsonNode config) {
    this.archive = archive;
    this.root = root;
    this.config = config;
  }

  static UnpackedImage of(String title, Path folder) throws IOException, InterruptedException {
    if (Boolean.getBoolean("images.skip")) {
      throw MissingPrerequisite.skip("images were left out of this build by -Dimages.skip");
    }
    Path archive = archive(title);
    Path parts = Files.createDirectories(folder.resolve("parts"));
    Path root = Files.createDirectories(folder.resolve("root"));
    untar(archive, parts);
    var json = new ObjectMapper();
    JsonNode manifest = json.readTree(parts.resolve("manifest.json").toFile()).get(0);
    for (JsonNode layer : manifest.get("Layers")) {
      untar(parts.resolve(layer.asText()), root);
    }
    var config = json.readTree(parts.resolve(manifest.get("Config").asText()).toFile());
    return new UnpackedImage(archive, root, config);
  }

  private static Path archive(String title) throws IOException {
    Path target = Repository.path("deploy/images/target");
    try (var files = Files.newDirectoryStream(target, title + "-{amd64,arm64}.tar")) {
      for (Path file : files) {
        return file;
      }
    }
    throw MissingPrerequisite.skipOrFail(
        "there is no image of %s in %s: the build says above why it made none"
            .formatted(title, target));
  }

  private static void untar(Path archive, Path folder) throws IOException, InterruptedException {
    var tar = new ProcessBuilder("tar", "-xpf", archive.toString(), "-C", folder.toString());

    if (tar.inheritIO().start().waitFor() != 0) {
      throw new IOException("tar cannot unpack " + archive);
    }
  }

  /**
   * Starts the image's entrypoint as the image's user, with a read-only root file system.
   *
   * @param tmp the container's {@code /tmp}
   */
  Process start(Path tmp, Path output, Map<String, String> environment, String... words)
      throws IOException {
    var probe =
        new ProcessBuilder(
            Repository.path("deploy/images/run-in-rootfs").toString(), "/", "/tmp", "true");
    if (probe.start().onExit().join().exitValue() != 0) {
      throw MissingPrerequisite.skipOrFail(
          "running an image without an engine needs Linux, and root or user namespaces");
    }
    var command = new ArrayList<String>();
    command.add(Repository.path("deploy/images/run-in-rootfs").toString());
    command.addAll(List.of(root.toString(), tmp.toString()));
    config.at("/config/Entrypoint").forEach(word -> command.add(word.asText()));
    command.addAll(List.of(words));
    var process = new ProcessBuilder(command).redirectErrorStream(true);
    process.redirectOutput(output.toFile());
    process.environment().keySet().retainAll(List.of("PATH"));
    process.environment().put("HOSTNAME", "image-test");
    process.environment().put("LC_CTYPE", "C.UTF-8");
    process.environment().putAll(environment);
    return process.start();
  }

  /** Runs the entrypoint until it exits, and returns its output. */
  String run(Path tmp, String... words) throws IOException, InterruptedException {
    Path output = Files.createTempFile("kserf-image", ".log");
    Process process = start(tmp, output, Map.of(), words);
    if (!process.waitFor(60, TimeUnit.SECONDS)) {
      process.destroyForcibly();
    }
    return Files.readString(output, UTF_8);
  }
}
