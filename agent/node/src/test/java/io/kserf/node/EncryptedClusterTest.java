package io.kserf.node;

import static io.kserf.node.Members.SOON;
import static io.kserf.node.Members.addressOf;
import static io.kserf.node.Members.awaitStatus;
import static io.kserf.node.Members.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.node.storage.SmallDisk;
import io.kserf.serf.KeyResult;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class EncryptedClusterTest {
  private static final String KEY = "JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=";
  private static final String OTHER_KEY = "JArCsXZ1gOvT5M0WCMBVug==";

  @RegisterExtension final Members members = new Members("127.71.6");
  @TempDir private Path folder;

  private Serf encrypted(String name, String key) {
    return members.start(name, config -> config.encryptKey(key));
  }

  @Test
  void membersWithTheSameKeyJoin() {
    Serf a = encrypted("a", KEY);
    Serf b = encrypted("b", KEY);

    join(b, a);

    awaitStatus(a, "b", MemberStatus.ALIVE);
    awaitStatus(b, "a", MemberStatus.ALIVE);
    assertThat(a.isEncrypted()).isTrue();
  }

  @Test
  void aWrongKeyFailsTheJoinWithTheLikelyCause() {
    Serf a = encrypted("a", KEY);
    Serf b = encrypted("b", OTHER_KEY);

    assertThatThrownBy(() -> b.join(List.of(addressOf(a))))
        .isInstanceOf(SerfException.class)
        .hasMessageContaining("failed to join " + addressOf(a))
        .hasMessageContaining("encryption keys differ");
    assertThat(a.members()).hasSize(1);
  }

  @Test
  void aMissingKeyFailsTheJoinWithTheLikelyCause() {
    Serf a = encrypted("a", KEY);
    Serf b = members.start("b");

    assertThatThrownBy(() -> b.join(List.of(addressOf(a))))
        .hasMessageContaining("one side encrypts and the other does not");
    assertThatThrownBy(() -> a.join(List.of(addressOf(b))))
        .hasMessageContaining("one side encrypts and the other does not");
  }

  @Test
  void aKeyIsExchangedWhileTheClusterRunsAndKeptInTheFile() throws Exception {
    Path file = Files.writeString(folder.resolve("keyring.json"), "[\"" + KEY + "\"]");
    Serf a = members.start("a", config -> config.keyringFile(file));
    Serf b = encrypted("b", KEY);
    join(b, a);
    awaitStatus(a, "b", MemberStatus.ALIVE);

    awaitAnswers(() -> a.installKey(OTHER_KEY), 2);
    awaitAnswers(() -> a.useKey(OTHER_KEY), 2);
    KeyResult removed = awaitAnswers(() -> b.removeKey(KEY), 2);

    assertThat(removed.isSuccess()).isTrue();
    assertThat(file).hasContent("[\n  \"" + OTHER_KEY + "\"\n]");
    assertThat(awaitAnswers(b::listKeys, 2).keys()).isEqualTo(Map.of(OTHER_KEY, 2));
    b.userEvent("with-the-new-key", new byte[0], false);
    await().until(() -> members.received(a).contains("user with-the-new-key"));
  }

  /**
   * Retries an operation if members respond too late. The local profile allows 1.6 s, which a busy
   * machine or disk may exceed.
   */
  private static KeyResult awaitAnswers(Supplier<KeyResult> operation, int members) {
    return await()
        .atMost(SOON)
        .pollDelay(Duration.ZERO)
        .until(operation::get, result -> result.numResponses() == members);
  }

  @Test
  void aKeyringFileThatCannotBeWrittenIsReportedToTheCaller() throws Exception {
    Path file = Files.writeString(folder.resolve("keyring.json"), "[\"" + KEY + "\"]");
    Serf a = members.start("a", config -> config.keyringFile(file));
    Files.delete(file);

    KeyResult result = awaitAnswers(() -> a.installKey(OTHER_KEY), 1);

    assertThat(result.summary()).isEqualTo("1/1 nodes reported failure");
    assertThat(result.messages().get("a")).startsWith("Failed to write keyring file: ");
  }

  @Test
  void aFullDiskKeepsTheOldKeysUntilThereIsSpaceAgain() throws Exception {
    try (var disk = new SmallDisk()) {
      String before = "[\"" + KEY + "\"]";
      Path file = Files.writeString(disk.file("keyring.json"), before);
      Serf a = members.start("a", config -> config.keyringFile(file));
      disk.fill();

      assertThat(awaitAnswers(() -> a.installKey(OTHER_KEY), 1).messages().get("a"))
          .isEqualTo(
              "Failed to write keyring file: %s: no space left on device (the keys stay as they"
                      .formatted(file)
                  + " were)");
      assertThat(awaitAnswers(a::listKeys, 1).keys()).isEqualTo(Map.of(KEY, 1));
      assertThat(file).hasContent(before);

      disk.free();
      assertThat(awaitAnswers(() -> a.installKey(OTHER_KEY), 1).isSuccess()).isTrue();
      assertThat(file).content().contains(KEY, OTHER_KEY);
    }
  }
}
