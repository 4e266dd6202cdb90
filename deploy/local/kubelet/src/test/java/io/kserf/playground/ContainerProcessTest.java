package io.kserf.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerProcessTest {
  /** A stand-in that is killed while it starts a container leaves an empty pid file behind. */
  @Test
  void anEmptyPidFileIsRemovedAndTheOthersAreRead(@TempDir Path pidDirectory) throws IOException {
    Files.createFile(pidDirectory.resolve("a.pid"));
    Process leftOver = new ProcessBuilder("sleep", "60").start();
    long startMillis = leftOver.info().startInstant().orElseThrow().toEpochMilli();
    Files.writeString(pidDirectory.resolve("b.pid"), leftOver.pid() + " " + startMillis + " 60");

    ContainerProcess.endLeftOvers(pidDirectory);

    // The Process itself learns of the exit later, on another thread.
    assertThat(leftOver.toHandle().isAlive()).isFalse();
    assertThat(pidDirectory).isEmptyDirectory();
  }
}
