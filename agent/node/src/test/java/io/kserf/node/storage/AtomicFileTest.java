package io.kserf.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
  /** This name is so long that the name of its temporary file would exceed the limit. */
  private static final String LONG_NAME = "k".repeat(250);

  @TempDir Path folder;

  @Test
  void aNewFileIsForItsOwnerOnly() throws Exception {
    Path file = folder.resolve("tags.json");

    AtomicFile.write(file, "{}");

    assertThat(file).hasContent("{}");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(folder).isDirectoryNotContaining("glob:**.new");
  }

  @Test
  void aSymbolicLinkStaysOne() throws Exception {
    Path file = Files.writeString(folder.resolve("data"), "old");
    Path link = Files.createSymbolicLink(folder.resolve("link"), file);

    AtomicFile.write(link, "new");

    assertThat(link).isSymbolicLink();
    assertThat(file).hasContent("new");
  }

  @Test
  void aSymbolicLinkToAMissingFileStaysOne() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("data"));
    Path second = Files.createSymbolicLink(folder.resolve("second"), link);

    AtomicFile.write(second, "new");

    assertThat(second).isSymbolicLink();
    assertThat(link).isSymbolicLink();
    assertThat(folder.resolve("data")).isRegularFile().hasContent("new");
  }

  @Test
  void circularLinksAreReported() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("link"));

    assertThatThrownBy(() -> AtomicFile.write(link, "new"))
        .isInstanceOf(FileSystemLoopException.class);
  }

  @Test
  void aFileThatCannotBeReplacedIsWrittenOver() throws Exception {
    Path file = Files.writeString(folder.resolve(LONG_NAME), "longer than before");

    AtomicFile.write(file, "short");

    assertThat(file).hasContent("short");
  }

  @Test
  void whatACrashHasLeftBehindIsReplacedAndNotWrittenThrough() throws Exception {
    Path victim = Files.writeString(folder.resolve("victim"), "stays");
    Files.createSymbolicLink(folder.resolve(".keys.new"), victim);

    AtomicFile.write(folder.resolve("keys"), "new");

    assertThat(folder.resolve("keys")).isRegularFile().hasContent("new");
    assertThat(folder.resolve(".keys.new")).doesNotExist();
    assertThat(victim).hasContent("stays");
  }

  @Test
  void aFullDiskLeavesTheFileAsItWas() throws Exception {
    try (var disk = new SmallDisk()) {
      Path file = Files.writeString(disk.file("keys"), "old");
      disk.fill();

      assertThatThrownBy(() -> AtomicFile.write(file, "new".repeat(10_000)))
          .hasMessageContaining("No space left");

      assertThat(file).hasContent("old");
      assertThat(disk.file(".keys.new")).doesNotExist();
    }
  }

  @Test
  void aFullDiskLeavesAFileThatCannotBeReplacedAsItWas() throws Exception {
    try (var disk = new SmallDisk()) {
      Path file = Files.writeString(disk.file(LONG_NAME), "old");
      disk.fill();

      assertThatThrownBy(() -> AtomicFile.write(file, "new".repeat(10_000)))
          .hasMessageContaining("No space left");

      assertThat(file).hasContent("old");
    }
  }

  @Test
  void aMissingFolderIsReported() {
    assertThatThrownBy(() -> AtomicFile.write(folder.resolve("none/file"), "text"))
        .isInstanceOf(IOException.class);
  }
}
