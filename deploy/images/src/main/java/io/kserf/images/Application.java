package io.kserf.images;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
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
 * An application as an image holds it: its jars are not compressed, because the layers are. A layer
 * is compressed as a whole, and a jar class by class, so the layer becomes a third smaller, and the
 * JVM has nothing to inflate when it starts. Times in jars are all the same, so that the same
 * classes make the same bytes.
 */
final class Application {
  /** The earliest time that zip files can store; without a zone, as they have none. */
  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

  /**
   * Files for builds, unused tables of a cipher, an unused compression library, and signatures: the
   * JVM would check them in every start, and record no class of a signed jar.
   */
  private static final Pattern EXCLUDED =
      Pattern.compile(
          "^META-INF/(jandex\\.idx|maven/.*/pom\\.xml|[^/]+\\.(SF|RSA|DSA|EC))$"
              + "|/pqc/legacy/picnic/lowmc|/libbrotli\\.so$");

  private static final Attributes.Name DIGEST = new Attributes.Name("SHA-256-Digest");

  private Application() {}

  /** Copies what Quarkus built, without recordings of starts that happened elsewhere. */
  static void copy(Path built, Path copy) throws IOException {
    Files.walkFileTree(
        built,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
              throws IOException {
            Files.createDirectories(copy.resolve(built.relativize(folder)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Path target = copy.resolve(built.relativize(file));
            if (file.toString().endsWith(".jar")) {
              copyUncompressed(file, target);
            } else if (!file.toString().endsWith(".aot")) {
              Files.copy(file, target);
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }

  private static void copyUncompressed(Path jar, Path copy) throws IOException {
    try (var from = new ZipFile(jar.toFile());
        var to = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
      to.setMethod(ZipOutputStream.STORED);
      for (ZipEntry entry : Collections.list(from.entries())) {
        if (EXCLUDED.matcher(entry.getName()).find()) {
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

  /** An entry's content. A manifest loses its checksums: they belong to the excluded signatures. */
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
