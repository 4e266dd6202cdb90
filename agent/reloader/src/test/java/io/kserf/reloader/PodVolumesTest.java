package io.kserf.reloader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.privileged.KubeletDirectory;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Links;
import io.kserf.rpc.protocol.ReloadRpc.Snapshot;
import io.kserf.rpc.protocol.ReloadRpc.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodVolumesTest {
  @TempDir Path pods;

  private Path write(String file, String token) {
    return new KubeletDirectory(pods)
        .write("uid", "projected", Map.of("file", file, "token", token));
  }

  private Snapshot read(long startTime, String... ignored) {
    return new PodVolumes(pods, InstantSource.system())
        .read(
            new Target(
                "uid",
                List.of(new ReloadRpc.Volume("projected", "config", List.of(ignored))),
                List.of(new ReloadRpc.Container("web", "id", startTime))));
  }

  @Test
  void theLayoutIgnoresFilesThatChangeByThemselves() {
    write("a", "token");
    var before = read(0, "./token");
    write("a", "a longer token");
    var afterToken = read(0, "./token");
    write("ab", "token");

    assertThat(afterToken.plain()).isEqualTo(Links.NONE);
    assertThat(afterToken.version()).isNotEqualTo(before.version());
    assertThat(afterToken.layout())
        .isEqualTo(before.layout())
        .isNotEqualTo(read(0, "./token").layout());
  }

  @ParameterizedTest
  @CsvSource({"1, -5, true", "-1, 5, false", "0, 5, true", "0, -5, false"})
  void theTerminationLogDecidesOnlyWithinTheSecondOfTheStart(
      int startSeconds, int logMillis, boolean isFromStart) throws IOException {
    var swap = Files.getLastModifiedTime(write("a", "b"), LinkOption.NOFOLLOW_LINKS).toInstant();
    Files.setLastModifiedTime(
        Files.createDirectories(pods.resolve("uid/containers/web")),
        FileTime.from(swap.plusMillis(logMillis)));

    assertThat(read(swap.getEpochSecond() + startSeconds).plain().isFromStart())
        .isEqualTo(isFromStart);
  }

  @Test
  void aMissingVolumeIsReported() {
    assertThat(read(0).problem()).contains("does not contain");
  }
}
