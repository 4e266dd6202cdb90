package io.kserf.images;

import com.github.packageurl.MalformedPackageURLException;
import com.github.packageurl.PackageURL;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * An image's software bill of materials in CycloneDX format: the distribution's packages, Java and
 * the libraries. It has no timestamp or serial number, so it is reproducible.
 */
final class BillOfMaterials {
  private final Bom bom = new Bom();

  private BillOfMaterials() {}

  /**
   * Reads the root file system that deploy/images/build-rootfs created, and Quarkus's list of
   * dependencies.
   */
  static String of(ImageProgram program, String version, Path root, Path application)
      throws IOException, GeneratorException {
    var made = new BillOfMaterials();
    var subject = component(Component.Type.CONTAINER, "generic", null, program.title, version);
    var metadata = new Metadata();
    metadata.setTimestamp(null);
    metadata.setComponent(subject);
    made.bom.setMetadata(metadata);
    made.addPackages(
        root.resolve("var/lib/dpkg/status.d"), field(root.resolve("etc/os-release"), "ID="));
    made.addJava(root.resolve("opt/kserf/lib/runtime/release"));
    made.addLibraries(application);
    return BomGeneratorFactory.createJson(Version.VERSION_16, made.bom).toJsonString(true);
  }

  private void addPackages(Path packages, String distribution) throws IOException {
    try (var files = Files.list(packages)) {
      for (Path file : files.sorted().toList()) {
        String name = field(file, "Package: ");
        String version = field(file, "Version: ");
        bom.addComponent(component(Component.Type.LIBRARY, "deb", distribution, name, version));
      }
    }
  }

  /** The rest of the first line that starts with the prefix, without quotes. */
  private static String field(Path file, String prefix) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()).replace("\"", ""))
        .findFirst()
        .orElse("");
  }

  private void addJava(Path release) throws IOException {
    String version = field(release, "JAVA_VERSION=");
    bom.addComponent(component(Component.Type.PLATFORM, "generic", null, "openjdk", version));
  }

  /**
   * Quarkus lists {@code group:artifact:classifier:type:version}, including libraries that it later
   * omits.
   */
  private void addLibraries(Path application) throws IOException {
    List<String> files;
    try (Stream<Path> jars = Files.walk(application.resolve("lib"))) {
      files = jars.map(jar -> jar.getFileName().toString()).toList();
    }
    for (String line : Files.readAllLines(application.resolve("quarkus-app-dependencies.txt"))) {
      String[] part = line.split(":", -1);
      if (part.length == 5 && files.contains(part[0] + "." + part[1] + "-" + part[4] + ".jar")) {
        bom.addComponent(component(Component.Type.LIBRARY, "maven", part[0], part[1], part[4]));
      }
    }
  }

  private static Component component(
      Component.Type type, String packaging, @Nullable String group, String name, String version) {
    var component = new Component();
    component.setType(type);
    component.setGroup(group);
    component.setName(name);
    component.setVersion(version);
    try {
      var url = new PackageURL(packaging, group, name, version, null, null);
      component.setPurl(url);
      component.setBomRef(url.canonicalize());
    } catch (MalformedPackageURLException e) {
      throw new IllegalArgumentException(
          "cannot build a package URL for " + name + " " + version, e);
    }
    return component;
  }
}
