package io.kserf.examples;

import static io.kserf.examples.ExampleCluster.SOON;
import static io.kserf.examples.ExampleCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.node.Serf;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
class ConfigPropagationTest {
  private static final Map<String, String> INITIAL = Map.of("log_level", "info");

  @RegisterExtension final ExampleCluster cluster = new ExampleCluster("127.83.3");

  private ConfigReceiver receiver(String name, String environment) {
    return ConfigReceiver.start(
        cluster.start(name, config -> config.tag("env", environment)), INITIAL);
  }

  private Serf senderThatSees(int members) {
    Serf sender = cluster.start("sender");
    soon(() -> assertThat(sender.members()).hasSize(members));
    return sender;
  }

  @Test
  void aChangeReachesProductionAndTheSenderGetsTheAnswers() {
    ConfigReceiver one = receiver("one", "prod");
    ConfigReceiver two = receiver("two", "prod");
    ConfigReceiver almost = receiver("almost", "preprod");
    var sender = new ConfigSender(senderThatSees(4));

    ConfigSender.Outcome outcome = sendToAll(sender, "log_level=debug");

    assertThat(outcome.acks()).containsExactly("one", "two");
    assertThat(outcome.answers())
        .isEqualTo(Map.of("one", "applied log_level=debug", "two", "applied log_level=debug"));
    assertThat(outcome.missing()).isEmpty();
    assertThat(one.setting("log_level")).isEqualTo("debug");
    assertThat(two.setting("log_level")).isEqualTo("debug");
    assertThat(almost.setting("log_level")).isEqualTo("info");
  }

  /**
   * Gossip reaches nearly all members, and a busy one may answer late: if one is missing, the query
   * is sent again.
   */
  private static ConfigSender.Outcome sendToAll(ConfigSender sender, String change) {
    return await()
        .atMost(SOON)
        .pollDelay(Duration.ZERO)
        .until(() -> sender.send(change), sent -> sent.missing().isEmpty());
  }

  @Test
  void unknownSettingsAreRejected() {
    ConfigReceiver one = receiver("one", "prod");
    var sender = new ConfigSender(senderThatSees(2));

    assertThat(sendToAll(sender, "colour=red").answers())
        .isEqualTo(Map.of("one", "rejected: there is no setting 'colour'"));
    assertThat(sendToAll(sender, "nonsense").answers())
        .isEqualTo(Map.of("one", "rejected: there is no setting 'nonsense'"));
    assertThat(one.setting("colour")).isEmpty();
  }

  @Test
  void aMemberThatReceivesButDoesNotAnswerIsMissing() {
    cluster.start("silent", config -> config.tag("env", "prod"));
    var sender = new ConfigSender(senderThatSees(2));

    ConfigSender.Outcome outcome = sender.send("log_level=debug");

    assertThat(outcome.acks()).containsExactly("silent");
    assertThat(outcome.missing()).containsExactly("silent");
  }
}
