package io.kserf.daemon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.daemon.Loopback;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberSetupTest {
  private static final String KEY = "JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=";
  private static final String OTHER_KEY = "JArCsXZ1gOvT5M0WCMBVug==";

  @TempDir Path directory;

  private SerfConfig member(String keyring) throws IOException {
    var file = Files.writeString(directory.resolve("keyring.json"), keyring);
    var readOnly =
        Files.writeString(directory.resolve("agent.json"), "{\"keyring_file_read_only\": true}");
    var words =
        List.of(
            "-node=a",
            "-bind=" + Loopback.address(37),
            "-config-file=" + readOnly,
            "-keyring-file=" + file);
    return new MemberSetup(AgentConfig.read(words, Map.of()), (level, message) -> {})
        .memberConfig(Telemetry.none());
  }

  @Test
  void keysOfAReadOnlyKeyringFileChangeInMemoryAndNeverInTheFile() throws IOException {
    var text = "[\"%s\"]".formatted(KEY);
    try (var member = Serf.create(member(text))) {
      // As in a mounted Secret, no other file can be created in the directory.
      assertThat(directory.toFile().setWritable(false)).isTrue();

      assertThat(member.installKey(OTHER_KEY).isSuccess()).isTrue();
      assertThat(member.useKey(OTHER_KEY).isSuccess()).isTrue();
      assertThat(member.removeKey(KEY).isSuccess()).isTrue();

      assertThat(member.listKeys().keys()).isEqualTo(Map.of(OTHER_KEY, 1));
    } finally {
      assertThat(directory.toFile().setWritable(true)).isTrue();
    }
    assertThat(directory.resolve("keyring.json")).hasContent(text);
  }

  @Test
  void aPacketSizeThatIsTooSmallIsRefused() {
    var config = AgentConfig.read(List.of("-node=a", "-packet-size=500"), Map.of());

    assertThatThrownBy(() -> new MemberSetup(config, (_, _) -> {}).memberConfig(Telemetry.none()))
        .isInstanceOf(AgentException.class)
        .hasMessageContaining("packet size 500 must be between 1100 and 1400 bytes");
  }

  @Test
  void aNegativeFailureTimeoutIsRefused() {
    var config = AgentConfig.read(List.of("-node=a", "-failure-timeout=-1s"), Map.of());

    assertThatThrownBy(() -> new MemberSetup(config, (_, _) -> {}).memberConfig(Telemetry.none()))
        .isInstanceOf(AgentException.class)
        .hasMessageContaining("failure timeout PT-1S must be longer than zero");
  }

  @Test
  void aReadOnlyKeyringFileWithoutAKeyIsRefusedWithItsName() {
    assertThatThrownBy(() -> member("[\"%%%\"]"))
        .isInstanceOf(AgentException.class)
        .hasMessageContaining(
            "Failed to decode key from keyring: illegal base64 data at input byte 0 (in ")
        .hasMessageContaining("keyring.json");
  }
}
