package io.kserf.node.storage;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/**
 * A small file system that a test can fill. Only root can mount it; otherwise the test is skipped.
 */
public final class SmallDisk implements AutoCloseable {
  private static final byte[] PAGE = new byte[4096];

  private final Path folder;

  public SmallDisk() throws IOException {
    folder = Files.createTempDirectory("kserf-small-disk");
    if (!run("mount", "-t", "tmpfs", "-o", "size=64k", "none", folder.toString())) {
      Files.delete(folder);
      String why = "a disk that can be filled needs root, to mount a tmpfs";
      // Maven redirects System.err to a file, but shows the process's standard error.
      new PrintStream(new FileOutputStream(FileDescriptor.err), true)
          .println("==> SKIPPED: " + why);
      Assumptions.abort(why);
    }
  }

  public Path file(String name) {
    return folder.resolve(name);
  }

  /** Fills the disk, except for the unused parts of pages that are already allocated. */
  public void fill() throws IOException {
    try (var filler = Files.newOutputStream(file("filler"))) {
      while (true) {
        filler.write(PAGE);
      }
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      if (!"No space left on device".equals(e.getMessage())) {
        throw e;
      }
    }
  }

  public void free() throws IOException {
    Files.delete(file("filler"));
  }

  private static boolean run(String... command) throws IOException {
    try {
      return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() throws IOException {
    run("umount", "-l", folder.toString());
    Files.delete(folder);
  }
}
