package io.kserf.cli.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Ends the process when its output is not read any more, as with {@code | head -1}. The signal
 * SIGPIPE ends {@code serf}; a JVM would go on, and a pipeline waits for all its programs.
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
      // A full disk may have room again. The error's text may be in any language, so it is not
      // checked.
      if (!Files.isRegularFile(Path.of("/dev/stdout"))) {
        Runtime.getRuntime().exit(BROKEN_PIPE);
      }
      throw e;
    }
  }
}
