package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

/** The launcher runs commands with the class path in the manifest of the cli jar. */
class CommandClassPathIT {
  private static final Path LIBRARIES = Repository.path("agent/app/target/quarkus-app/lib/main");

  @Test
  void everyListedJarExistsAndNoneBelongsToQuarkus() throws IOException {
    try (var found = Files.newDirectoryStream(LIBRARIES, "io.kserf.kserf-cli-*.jar");
        var cli = new JarFile(found.iterator().next().toFile())) {
      String classPath = cli.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      assertThat(classPath.split(" "))
          .allSatisfy(jar -> assertThat(LIBRARIES.resolve(jar)).exists())
          .noneMatch(jar -> jar.startsWith("io.quarkus"));
    }
  }
}
