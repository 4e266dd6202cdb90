package io.kserf.cli.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Exits when the reader of standard output has gone away, as with {@code | head -1}. SIGPIPE stops
 * {@code serf} in that case, but a JVM would keep running and block the pipeline.
 */
public final class StandardOutput extends FileOutputStream {
  /** The exit code that shells report for a program killed by SIGPIPE. */
  private static final int BROKEN_PIPE = 141;

  public StandardOutput() {
    super(FileDescriptor.out);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    try {
      super.write(bytes, from, length);
    } catch (IOException e) {
      // A full disk may recover, so errors on regular files are not fatal. The error message
      // depends on the locale, so it cannot be used to tell the two cases apart.
      if (!Files.isRegularFile(Path.of("/dev/stdout"))) {
        Runtime.getRuntime().exit(BROKEN_PIPE);
      }
      throw e;
    }
  }
}
