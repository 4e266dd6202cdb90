package io.kserf.images;

import static java.util.stream.Collectors.toMap;

import com.github.packageurl.MalformedPackageURLException;
import com.github.packageurl.PackageURL;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an image in CycloneDX's format: the distribution's packages, Java, and the libraries
 * that lie in it. It has neither a timestamp nor a serial number, so the same parts give the same
 * text.
 */
final class BillOfMaterials {
  private final Bom bom = new Bom();

  private BillOfMaterials() {}

  /**
   * Reads the image's files, as deploy/images/build-rootfs has put them, and the list that Quarkus
   * made.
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
        root.resolve("var/lib/dpkg/status.d"), property(root.resolve("etc/os-release"), "ID"));
    made.addJava(root.resolve("opt/kserf/lib/runtime/release"));
    made.addLibraries(application);
    return BomGeneratorFactory.createJson(Version.VERSION_16, made.bom).toJsonString(true);
  }

  private void addPackages(Path packages, String distribution) throws IOException {
    for (Path file : sorted(packages)) {
      Map<String, String> fields = fields(file);
      String name = fields.getOrDefault("Package", file.getFileName().toString());
      bom.addComponent(
          component(
              Component.Type.LIBRARY,
              "deb",
              distribution,
              name,
              fields.getOrDefault("Version", "")));
    }
  }

  /** The first line of each field of a Debian package's description. */
  private static Map<String, String> fields(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> !line.startsWith(" ") && line.contains(": "))
        .map(line -> line.split(": ", 2))
        .collect(toMap(field -> field[0], field -> field[1], (first, _) -> first, TreeMap::new));
  }

  private void addJava(Path release) throws IOException {
    String version = property(release, "JAVA_VERSION");
    bom.addComponent(component(Component.Type.PLATFORM, "generic", null, "openjdk", version));
  }

  private static String property(Path file, String name) throws IOException {
    var properties = new Properties();
    properties.load(new StringReader(Files.readString(file)));
    return properties.getProperty(name, "").replace("\"", "");
  }

  /** Quarkus lists {@code group:artifact:classifier:type:version}, also what it left out later. */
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

  private static List<Path> sorted(Path folder) {
    try (var files = Files.list(folder)) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + folder, e);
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
      throw new IllegalArgumentException("no package URL can name " + name + " " + version, e);
    }
    return component;
  }
}
