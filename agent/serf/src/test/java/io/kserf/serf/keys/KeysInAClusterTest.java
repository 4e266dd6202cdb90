package io.kserf.serf.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.serf.KeyResult;
import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.KeyResponse;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeysInAClusterTest {
  private static final String OLD = SerfTestCluster.keyText(1);
  private static final String NEW = SerfTestCluster.keyText(2);

  private final SerfTestCluster cluster = new SerfTestCluster();
  private final SerfOutcome<KeyResult> outcome = new SerfOutcome<>();

  @Test
  void aKeyIsInstalledOnEveryMember() {
    List<Node> nodes = encrypted("a", "b", "c");

    nodes.getFirst().serf.installKey(NEW, outcome);
    cluster.advance(Duration.ofSeconds(2));

    assertThat(outcome.reported()).as("without waiting for the deadline").containsExactly("done");
    KeyResult result = outcome.result();
    assertThat(result.isSuccess()).isTrue();
    assertThat(result.numNodes()).isEqualTo(3);
    assertThat(result.numResponses()).isEqualTo(3);
    assertThat(result.numErrors()).isZero();
    assertThat(nodes)
        .allSatisfy(
            node -> {
              assertThat(node.keyring.keys())
                  .containsExactly(SerfTestCluster.key(1), SerfTestCluster.key(2));
              assertThat(node.seen.savedKeys)
                  .singleElement()
                  .satisfies(
                      keys ->
                          assertThat(keys)
                              .containsExactly(SerfTestCluster.key(1), SerfTestCluster.key(2)));
            });
  }

  @Test
  void aKeyRotationLosesNoMember() {
    List<Node> nodes = encrypted("a", "b", "c");
    Node a = nodes.getFirst();

    a.serf.installKey(NEW, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(4));
    a.serf.useKey(NEW, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(4));
    a.serf.removeKey(OLD, outcome);
    cluster.advance(Duration.ofSeconds(4));

    assertThat(outcome.result().isSuccess()).isTrue();
    assertThat(nodes)
        .allSatisfy(
            node -> assertThat(node.keyring.keys()).containsExactly(SerfTestCluster.key(2)));
    cluster.advance(Duration.ofSeconds(30));
    assertThat(a.view()).containsValues("alive").doesNotContainValue("failed");
  }

  @Test
  void keysAreListedWithTheNumberOfTheirHolders() {
    List<Node> nodes = encrypted("a", "b");
    nodes.getLast().keyring.add(SerfTestCluster.key(2));

    nodes.getFirst().serf.listKeys(outcome);
    cluster.advance(Duration.ofSeconds(4));

    assertThat(outcome.result().keys()).containsOnly(entry(OLD, 2), entry(NEW, 1));
    assertThat(outcome.result().primaryKeys()).containsOnly(entry(OLD, 2));
  }

  @Test
  void thePrimaryKeyIsNotRemoved() {
    List<Node> nodes = encrypted("a", "b");

    nodes.getFirst().serf.removeKey(OLD, outcome);
    cluster.advance(Duration.ofSeconds(4));

    assertThat(outcome.result().summary()).isEqualTo("2/2 nodes reported failure");
    assertThat(outcome.result().numErrors()).isEqualTo(2);
    assertThat(outcome.result().messages())
        .containsOnly(
            entry("a", "removing the primary key is not allowed"),
            entry("b", "removing the primary key is not allowed"));
    assertThat(nodes.getFirst().seen.log)
        .contains("[ERR] serf: Failed to remove key: removing the primary key is not allowed");
  }

  @Test
  void aKeyThatIsNotInstalledCannotBecomePrimary() {
    List<Node> nodes = encrypted("a", "b");

    nodes.getFirst().serf.useKey(NEW, outcome);
    cluster.advance(Duration.ofSeconds(4));

    assertThat(outcome.result().messages())
        .containsEntry("b", "requested key is not in the keyring");
  }

  @Test
  void aKeyOfAWrongSizeIsRefusedByEveryMember() {
    List<Node> nodes = encrypted("a", "b");

    nodes.getFirst().serf.installKey("AAAA", outcome);
    cluster.advance(Duration.ofSeconds(4));

    assertThat(outcome.result().messages())
        .containsEntry("a", "key size must be 16, 24 or 32 bytes");
  }

  @Test
  void textThatIsNoBase64IsRefusedAtOnce() {
    Node a = cluster.start("a");

    a.serf.installKey("notbase64!", outcome);

    assertThat(outcome.reported()).containsExactly("failed: illegal base64 data at input byte 9");
  }

  @Test
  void aClusterWithoutEncryptionHasNoKeys() {
    List<Node> nodes = cluster.startJoined("a", "b");
    var installed = new SerfOutcome<KeyResult>();

    nodes.getFirst().serf.listKeys(outcome);
    nodes.getFirst().serf.installKey(NEW, installed);
    cluster.advance(Duration.ofSeconds(4));

    assertThat(outcome.result().messages())
        .containsOnly(
            entry("a", "Keyring is empty (encryption not enabled)"),
            entry("b", "Keyring is empty (encryption not enabled)"));
    assertThat(installed.result().messages())
        .containsEntry("b", "No keyring to modify (encryption not enabled)");
    assertThat(nodes.getLast().seen.log)
        .contains(
            "[ERR] serf: Keyring is empty (encryption not enabled)",
            "[ERR] serf: No keyring to modify (encryption not enabled)");
  }

  @Test
  void aKeyringThatCannotBeSavedIsReportedAndStaysAsItWas() {
    List<Node> nodes = encrypted("a", "b");
    nodes.getLast().seen.disk =
        done -> done.failed(new SwimException("Failed to write keyring file: no space left"));

    nodes.getFirst().serf.installKey(NEW, outcome);
    cluster.advance(Duration.ofSeconds(4));

    assertThat(outcome.result().summary()).isEqualTo("1/2 nodes reported failure");
    assertThat(outcome.result().messages())
        .containsOnly(entry("b", "Failed to write keyring file: no space left"));
    assertThat(nodes.getLast().keyring.keys()).containsExactly(SerfTestCluster.key(1));
    assertThat(nodes.getLast().seen.log)
        .contains("[ERR] serf: Failed to install key: Failed to write keyring file: no space left");
  }

  @Test
  void aChangeTakesEffectAndIsAnsweredOnceItIsSaved() {
    Node a = encrypted("a").getFirst();
    var disk = new ArrayDeque<CompletionHandler<Void>>();
    a.seen.disk = disk::add;

    a.serf.installKey(NEW, outcome);
    a.serf.useKey(NEW, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(1));
    assertThat(outcome.reported()).isEmpty();
    assertThat(a.keyring.keys()).containsExactly(SerfTestCluster.key(1));
    assertThat(disk).as("one change at a time").hasSize(1);

    CompletionHandler.succeed(disk.remove());
    cluster.advance(Duration.ofSeconds(1));
    assertThat(outcome.result().isSuccess()).isTrue();
    assertThat(a.keyring.keys()).containsExactly(SerfTestCluster.key(1), SerfTestCluster.key(2));

    CompletionHandler.succeed(disk.remove());
    assertThat(a.keyring.keys()).containsExactly(SerfTestCluster.key(2), SerfTestCluster.key(1));
  }

  @Test
  void theQueueOfChangesIsBoundedWhileTheDiskHangs() {
    Node a = encrypted("a").getFirst();
    a.seen.disk = done -> {};
    for (int i = 0; i <= KeyQueryHandler.MAX_WAITING; i++) {
      a.serf.installKey(NEW, new SerfOutcome<>());
    }

    a.serf.installKey(NEW, outcome);
    cluster.advance(Duration.ofSeconds(1));

    assertThat(outcome.result().messages())
        .containsOnly(entry("a", "earlier key changes are still being saved"));
  }

  @Test
  void membersThatDoNotAnswerAreMissingAtTheDeadline() {
    List<Node> nodes = encrypted("a", "b", "c");
    nodes.getLast().crash();

    nodes.getFirst().serf.installKey(NEW, outcome);
    cluster.advance(Duration.ofMillis(3_199));
    assertThat(outcome.reported()).isEmpty();
    cluster.advance(Duration.ofMillis(1));

    assertThat(outcome.reported()).containsExactly("done");
    assertThat(outcome.result().summary()).isEqualTo("2/3 nodes reported success");
  }

  @Test
  void aKeyListThatIsTooLongForAResponseIsTruncated() {
    Node a = cluster.start("a", settings -> settings.keys(keys(60)));

    a.serf.listKeys(outcome);
    cluster.advance(Duration.ofSeconds(4));

    KeyResult result = outcome.result();
    assertThat(result.isSuccess()).isTrue();
    int shown = result.keys().size();
    assertThat(shown).isBetween(30, 40);
    assertThat(result.keys()).containsKey(SerfTestCluster.keyText(1));
    assertThat(result.messages())
        .containsOnly(
            entry("a", "truncated key list response, showing first " + shown + " of 60 keys"));
  }

  @Test
  void aShortKeyListIsTruncatedToASmallSizeLimit() {
    Node a = cluster.start("a", settings -> settings.queryResponseSizeLimit(250).keys(keys(6)));

    a.serf.listKeys(outcome);
    cluster.advance(Duration.ofSeconds(4));

    int shown = outcome.result().keys().size();
    assertThat(shown).isBetween(1, 5);
    assertThat(outcome.result().messages())
        .containsOnly(
            entry("a", "truncated key list response, showing first " + shown + " of 6 keys"));
  }

  private static byte[][] keys(int count) {
    byte[][] keys = new byte[count][];
    for (int i = 0; i < count; i++) {
      keys[i] = SerfTestCluster.key(i + 1);
    }
    return keys;
  }

  @Test
  void keyQueriesAreLoggedWithoutKeys() {
    Node a = encrypted("a").getFirst();

    a.serf.installKey(NEW, new SerfOutcome<>());
    a.serf.useKey(NEW, new SerfOutcome<>());
    a.serf.removeKey(OLD, new SerfOutcome<>());
    a.serf.listKeys(new SerfOutcome<>());

    assertThat(a.seen.log)
        .contains(
            "[INFO] serf: Received install-key query",
            "[INFO] serf: Received use-key query",
            "[INFO] serf: Received remove-key query",
            "[INFO] serf: Received list-keys query");
    assertThat(a.seen.log).noneMatch(line -> line.contains(NEW) || line.contains(OLD));
  }

  @Test
  void aMalformedRequestIsRefusedWithoutAMessage() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);

    stranger.send(
        new QueryMessage(
            5,
            1,
            Stranger.ADDRESS.ip(),
            7946,
            "",
            null,
            0,
            0,
            1_000_000_000,
            "_serf_install-key",
            new byte[] {77}));
    cluster.advance(Duration.ofMillis(10));

    assertThat(stranger.received(QueryResponse.class))
        .singleElement()
        .satisfies(
            response ->
                assertThat(SerfMessage.decode(response.payload()))
                    .isEqualTo(new KeyResponse(false, "", null, "")));
    assertThat(a.seen.counters).containsEntry(SerfContext.MALFORMED, 1L);
  }

  @Test
  void malformedResponsesCountAsErrorsOfTheirSender() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);
    a.serf.listKeys(outcome);
    cluster.advance(Duration.ofSeconds(1));
    QueryMessage query = stranger.received(QueryMessage.class).getFirst();

    stranger.send(answer(query, "b", new JoinIntent(1, "b").encode()));

    assertThat(outcome.result().summary()).isEqualTo("2/2 nodes reported failure");
    assertThat(outcome.result().messages().get("b"))
        .startsWith("Invalid key query response type: [1, ");
    var second = new SerfOutcome<KeyResult>();
    a.serf.listKeys(second);
    cluster.advance(Duration.ofSeconds(1));
    stranger.send(
        answer(stranger.received(QueryMessage.class).getLast(), "b", new byte[] {8, (byte) 0xc1}));

    assertThat(second.result().messages().get("b"))
        .startsWith("Failed to decode key query response: ");
  }

  @Test
  void theFirstKeyOfAMemberIsItsPrimaryKeyIfItNamesNone() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);
    a.serf.listKeys(outcome);
    cluster.advance(Duration.ofSeconds(1));
    QueryMessage query = stranger.received(QueryMessage.class).getFirst();

    stranger.send(answer(query, "b", new KeyResponse(true, "", List.of(NEW, OLD), "").encode()));

    assertThat(outcome.result().primaryKeys()).containsOnly(entry(NEW, 1));
  }

  @Test
  void lateResponsesDoNotChangeTheResult() {
    Node a = cluster.start("a");
    Stranger stranger = Stranger.among(cluster, a);
    a.serf.listKeys(outcome);
    cluster.advance(Duration.ofSeconds(1));
    QueryMessage query = stranger.received(QueryMessage.class).getFirst();
    byte[] refusal = new KeyResponse(false, "no", null, "").encode();
    stranger.send(answer(query, "b", refusal));

    stranger.send(answer(query, "c", refusal));

    assertThat(outcome.reported()).containsExactly("done");
    assertThat(outcome.result().messages()).containsOnlyKeys("a", "b");
  }

  @Test
  void aMemberOfAnOldProtocolCannotListKeys() {
    Node a = cluster.start("a", settings -> settings.protocol(3));

    a.serf.listKeys(outcome);

    assertThat(outcome.reported()).containsExactly("failed: Feature not supported");
  }

  private static QueryResponse answer(QueryMessage query, String from, byte[] payload) {
    return new QueryResponse(query.lamportTime(), query.id(), from, 0, payload);
  }

  private List<Node> encrypted(String... names) {
    return cluster.startJoined(settings -> settings.keys(SerfTestCluster.key(1)), names);
  }
}
