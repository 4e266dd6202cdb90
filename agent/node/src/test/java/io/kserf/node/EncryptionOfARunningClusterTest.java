package io.kserf.node;

import static io.kserf.node.Members.SOON;
import static io.kserf.node.Members.addressOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.serf.SerfException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Turns encryption on and off in a running cluster, one member at a time, without any failure. */
@Order(1)
class EncryptionOfARunningClusterTest {
  private static final String KEY = "JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=";

  @RegisterExtension final Members members = new Members("127.71.19");
  @TempDir private Path folder;
  private int sent;

  @Test
  void membersThatAreOneStepApartStayOneCluster() {
    List<Serf> cluster = members.cluster("a", "b", "c");

    step(cluster, List.of(KEY), true, true);
    step(cluster, List.of(KEY), true, false);
    step(cluster, List.of(KEY), false, false);
    assertThat(cluster).allMatch(Serf::isEncrypted);
    assertThatThrownBy(() -> members.start("clear").join(List.of(addressOf(cluster.getFirst()))))
        .hasMessageContaining("one side encrypts and the other does not");

    step(cluster, List.of(KEY), true, false);
    step(cluster, List.of(KEY), true, true);
    step(cluster, List.of(), false, false);
    assertThat(cluster).noneMatch(Serf::isEncrypted);

    assertThat(members.log()).noneMatch(line -> line.contains("Decrypt packet failed"));
    assertThat(members.log()).anyMatch(line -> line.contains("Encryption: keys [sha256:"));
    assertThat(members.log()).noneMatch(line -> line.contains(KEY));
  }

  /**
   * Changes one member at a time, and checks after each that all can communicate over UDP and TCP.
   */
  private void step(List<Serf> cluster, List<String> keys, boolean acceptClear, boolean sendClear) {
    for (Serf member : cluster) {
      member.setEncryption(keys, acceptClear, sendClear);
      for (Serf one : cluster) {
        for (Serf other : cluster) {
          if (other != one) {
            Members.join(one, other);
          }
        }
        String event = "event-" + sent++;
        one.userEvent(event, new byte[0], false);
        await(event)
            .atMost(SOON)
            .pollInterval(Duration.ofMillis(10))
            .until(
                () ->
                    cluster.stream().allMatch(m -> members.received(m).contains("user " + event)));
      }
    }
  }

  @Test
  void aMemberThatStartsDuringTheChangeTakesTheStepFromItsConfiguration() {
    Serf clear = members.start("clear");
    Serf ready = members.start("ready", config -> config.encryptKey(KEY).clear(true, true));
    Serf sealing = members.start("sealing", config -> config.encryptKey(KEY).clear(true, false));
    Serf strict = members.start("strict", config -> config.encryptKey(KEY));

    Members.join(ready, clear);
    Members.join(strict, sealing);
    assertThatThrownBy(() -> ready.join(List.of(addressOf(strict))))
        .isInstanceOf(SerfException.class);
  }

  @Test
  void sendingInClearDemandsAcceptingIt() {
    assertThatThrownBy(
            () -> members.start("a", config -> config.encryptKey(KEY).clear(false, true)))
        .hasMessageContaining("must also accept cleartext");
    Serf b = members.start("b");
    assertThatThrownBy(() -> b.setEncryption(List.of(KEY), false, true))
        .hasMessageContaining("must also accept cleartext");
    assertThat(b.isEncrypted()).isFalse();
  }

  @Test
  void aKeyringFileKeepsTheKeysAndIsNeverEmptied() throws Exception {
    Path file = Files.writeString(folder.resolve("keyring.json"), "[\"" + KEY + "\"]");
    Serf a = members.start("a", config -> config.keyringFile(file));
    String other = "JArCsXZ1gOvT5M0WCMBVug==";

    a.setEncryption(List.of(other), true, false);

    assertThat(file).hasContent("[\n  \"" + other + "\"\n]");
    assertThatThrownBy(() -> a.setEncryption(List.of(), false, false))
        .isInstanceOf(SerfException.class)
        .hasMessageContaining("keyring file cannot be empty");
    assertThat(a.isEncrypted()).isTrue();
  }
}
