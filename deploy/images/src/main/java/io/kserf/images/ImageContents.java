package io.kserf.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * Writes the directories that the Dockerfile copies into the images: {@code libc}, {@code runtime},
 * {@code agent/opt} and {@code operator/opt}. It runs in the Dockerfile's build stage.
 */
public final class ImageContents {
  private static final String RUNTIME = "opt/kserf/lib/runtime";

  private final Path repository = Path.of(System.getProperty("kserf.root"));
  private final Path out = Path.of(System.getProperty("images.out"));
  private final Path common = out.resolve("common");
  private final String version = System.getProperty("kserf.version");

  /** The directory with both native executables, or empty for JVM images. */
  private final String executables = System.getProperty("images.executables", "");

  private ImageContents() {}

  public static void main(String... ignored) throws Exception {
    new ImageContents().write();
  }

  private void write() throws Exception {
    buildRootfs("common", repository, common);
    if (!executables.isEmpty()) {
      for (ImageProgram program : ImageProgram.values()) {
        write(program, Path.of(executables, program.title));
      }
      return;
    }
    for (ImageProgram program : ImageProgram.values()) {
      Path application = out.resolve(program.rootfsName() + ".application");
      Application.copy(repository.resolve(program.application()), application);
      delete(write(program, application).resolve(RUNTIME));
    }
    // The launcher loads the JVM as a library, so the runtime needs no programs.
    Path runtime = Files.move(common.resolve("runtime"), out.resolve("runtime"));
    delete(runtime.resolve("bin"));
    Files.deleteIfExists(runtime.resolve("lib/jexec"));
    Files.move(common.resolve("base"), out.resolve("libc"));
  }

  /** Returns the root file system of the program. */
  private Path write(ImageProgram program, Path application) throws Exception {
    Path root = out.resolve(program.rootfsName());
    buildRootfs(program.rootfsName(), application, root);
    // A native executable hides its libraries, so they are listed from the JVM build.
    Files.writeString(
        root.resolve("opt/kserf/" + program.title + ".cdx.json"),
        BillOfMaterials.of(program, version, root, repository.resolve(program.application())));
    return root;
  }

  private void buildRootfs(String name, Path application, Path root)
      throws IOException, InterruptedException {
    var script = repository.resolve("deploy/images/build-rootfs").toString();
    var process =
        new ProcessBuilder(script, name, application.toString(), common.toString(), root.toString())
            .inheritIO();
    process.environment().put("JAVA_HOME", System.getProperty("java.home"));
    if (process.start().waitFor() != 0) {
      throw new IllegalStateException("deploy/images/build-rootfs failed: see its output above");
    }
  }

  private static void delete(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
