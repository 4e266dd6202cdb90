package io.kserf.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks the class names of all modules. */
class ClassNamesTest {
  private static final Path ROOT = Path.of(System.getProperty("kserf.root"));
  private static final Set<String> NO_SOURCES = Set.of("target", ".git", "node_modules");

  @Test
  void noTwoClassesHaveTheSameSimpleName() throws IOException {
    var names = new ArrayList<String>();
    Files.walkFileTree(
        ROOT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return NO_SOURCES.contains(folder.getFileName().toString())
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            var name = file.getFileName().toString();
            if (name.endsWith(".java") && !name.endsWith("-info.java")) {
              names.add(name);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    var once = new HashSet<String>();
    var twice = new TreeSet<String>();
    names.stream().filter(name -> !once.add(name)).forEach(twice::add);

    assertThat(names).hasSizeGreaterThan(100);
    assertThat(twice).isEmpty();
  }
}
