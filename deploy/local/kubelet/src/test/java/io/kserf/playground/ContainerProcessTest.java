package io.kserf.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerProcessTest {
  /** A stand-in that is killed while it starts a container leaves one behind. */
  @Test
  void anEmptyPidFileIsRemovedAndTheOthersAreRead(@TempDir Path pidFolder) throws IOException {
    Files.createFile(pidFolder.resolve("a.pid"));
    Process leftOver = new ProcessBuilder("sleep", "60").start();
    long startMillis = leftOver.info().startInstant().orElseThrow().toEpochMilli();
    Files.writeString(pidFolder.resolve("b.pid"), leftOver.pid() + " " + startMillis + " 60");

    ContainerProcess.endLeftOvers(pidFolder);

    assertThat(leftOver.isAlive()).isFalse();
    assertThat(pidFolder).isEmptyDirectory();
  }
}
