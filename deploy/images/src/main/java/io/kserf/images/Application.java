package io.kserf.images;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Prepares an application for an image by storing its jars uncompressed. An image layer is
 * compressed as a whole, whereas a jar is compressed class by class. The layer therefore becomes a
 * third smaller, and the JVM has nothing to inflate at startup. All entries get the same timestamp,
 * so that builds are reproducible.
 */
final class Application {
  /** The earliest time that a zip file can store. Zip files have no time zone. */
  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

  /**
   * Build metadata, unused cipher tables, unused compression libraries, and signatures. The JVM
   * would verify the signatures at every start, and would leave signed classes out of the AOT
   * cache. The Kubernetes client needs Commons Compress only to copy files to and from pods.
   */
  private static final Pattern EXCLUDED =
      Pattern.compile(
          "^META-INF/(jandex\\.idx|maven/.*/pom\\.xml|[^/]+\\.(SF|RSA|DSA|EC))$"
              + "|/pqc/legacy/picnic/lowmc|/libbrotli\\.so$|^org/apache/commons/compress/");

  private static final Attributes.Name DIGEST = new Attributes.Name("SHA-256-Digest");

  private Application() {}

  /** Copies the Quarkus build output, except for AOT caches, which are not valid in the image. */
  static void copy(Path built, Path copy) throws IOException {
    try (var files = Files.walk(built)) {
      for (Path file : files.toList()) {
        Path target = copy.resolve(built.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else if (file.toString().endsWith(".jar")) {
          copyUncompressed(file, target);
        } else if (!file.toString().endsWith(".aot")) {
          Files.copy(file, target);
        }
      }
    }
  }

  private static void copyUncompressed(Path jar, Path copy) throws IOException {
    try (var from = new JarFile(jar.toFile(), false, ZipFile.OPEN_READ, Runtime.version());
        var to = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
      to.setMethod(ZipOutputStream.STORED);
      for (ZipEntry entry : Collections.list(from.entries())) {
        if (EXCLUDED.matcher(entry.getName()).find() || isShadowed(from, entry)) {
          continue;
        }
        byte[] content = content(from, entry);
        var checksum = new CRC32();
        checksum.update(content);
        var stored = new ZipEntry(entry.getName());
        stored.setTimeLocal(ENTRY_TIME);
        stored.setSize(content.length);
        stored.setCrc(checksum.getValue());
        to.putNextEntry(stored);
        to.write(content);
        to.closeEntry();
      }
    }
  }

  /**
   * Whether a multi-release jar has another version of this class that the JVM loads instead. The
   * image's Java runtime is built from the JDK that runs this code.
   */
  private static boolean isShadowed(JarFile jar, ZipEntry entry) {
    String name = entry.getName();
    return name.endsWith(".class") && !jar.getJarEntry(name).getRealName().equals(name);
  }

  /**
   * Reads an entry. Digests are removed from the manifest, because they belong to the excluded
   * signatures.
   */
  private static byte[] content(ZipFile jar, ZipEntry entry) throws IOException {
    try (var content = jar.getInputStream(entry)) {
      if (!entry.getName().equals(JarFile.MANIFEST_NAME)) {
        return content.readAllBytes();
      }
      var manifest = new Manifest(content);
      manifest.getEntries().values().forEach(section -> section.remove(DIGEST));
      manifest.getEntries().values().removeIf(Attributes::isEmpty);
      var written = new ByteArrayOutputStream();
      manifest.write(written);
      return written.toByteArray();
    }
  }
}
