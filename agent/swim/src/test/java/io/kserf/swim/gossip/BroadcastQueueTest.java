package io.kserf.swim.gossip;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kserf.swim.Instance;
import io.kserf.swim.SwimSettings;
import io.kserf.swim.runtime.TransmitRound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class BroadcastQueueTest {
  private int members = 5;
  private long rounds;
  private final BroadcastQueue<byte[]> queue =
      new BroadcastQueue<>(
          () -> SwimSettings.lan("self", Instance.ADDRESS).build().retransmits(members),
          message -> message.length);
  private final List<String> finished = new ArrayList<>();

  @Test
  void theMessageThatWasSentLeastOftenGoesFirst() {
    add("old");
    take(100);
    add("new");
    assertThat(take(5)).containsExactly("new");
    assertThat(take(5)).containsExactly("new");
    assertThat(take(5)).as("new was sent twice, old once").containsExactly("old");
  }

  @Test
  void amongEqualsTheLongestThatFitsGoesFirst() {
    add("a");
    add("ccc");
    add("bb");
    assertThat(take(100)).containsExactly("ccc", "bb", "a");
    assertThat(take(3)).as("one byte each is overhead").containsExactly("bb");
  }

  @Test
  void anUrgentMessageGoesBeforeLongerAndNewerOnes() {
    queue.add("urgent", bytes("me"), true, () -> {});
    add("longer and newer");

    assertThat(take(100)).startsWith("me");
  }

  @Test
  void amongEquallyLongTheNewestGoesFirst() {
    add("1");
    add("2");
    add("3");
    assertThat(take(100)).containsExactly("3", "2", "1");
  }

  @Test
  void aMessageThatDoesNotFitGivesWayToShorterOnes() {
    add("far too long");
    add("x");
    assertThat(take(4)).containsExactly("x");
    assertThat(queue.size()).isEqualTo(2);
  }

  @Test
  void messagesThatWereSentMoreOftenFillTheRoomThatIsLeft() {
    add("old");
    take(100);
    add("new");
    assertThat(take(100)).containsExactly("new", "old");
  }

  @Test
  void eachMessageCostsItsOverhead() {
    add("aa");
    add("bb");
    assertThat(take(5)).hasSize(1);
    assertThat(take(6)).hasSize(2);
  }

  @Test
  void aMessageIsSentAsOftenAsTheSizeOfTheClusterRequires() {
    add("x");
    for (int i = 0; i < 4; i++) {
      assertThat(finished).isEmpty();
      assertThat(take(100)).containsExactly("x");
    }
    assertThat(finished).containsExactly("x");
    assertThat(take(100)).isEmpty();
  }

  @Test
  void aClusterThatGrowsMeanwhileRequiresMoreCopies() {
    add("x");
    take(100);
    members = 10;
    for (int i = 0; i < 7; i++) {
      assertThat(take(100)).containsExactly("x");
    }
    assertThat(take(100)).isEmpty();
  }

  @Test
  void aMessageReplacesAndFinishesTheOneWithTheSameName() {
    queue.add("m", bytes("old"), false, () -> finished.add("old"));
    take(100);
    queue.add("m", bytes("new"), false, () -> finished.add("new"));
    assertThat(finished).containsExactly("old");
    assertThat(take(100)).containsExactly("new");
    assertThat(queue.size()).isEqualTo(1);
  }

  @Test
  void aMessageThatIsFinishedIsNotReplacedAnyMore() {
    queue.add("m", bytes("old"), false, () -> finished.add("old"));
    for (int i = 0; i < 4; i++) {
      take(100);
    }
    queue.add("m", bytes("new"), false, () -> {});
    assertThat(finished).containsExactly("old");
  }

  @Test
  void aFreshRoundTakesOnlyMessagesThatWereSentLessOften() {
    add("old");
    take(100);
    add("new");
    assertThat(eager(1)).containsExactly("new");
    assertThat(eager(1)).isEmpty();
    assertThat(eager(2)).as("both were sent once").containsExactly("new", "old");
  }

  @Test
  void aFreshRoundNeverTakesTheLastCopy() {
    add("x");
    for (int i = 0; i < 3; i++) {
      assertThat(eager(100)).containsExactly("x");
    }
    assertThat(eager(100)).isEmpty();
    assertThat(finished).isEmpty();
    assertThat(take(100)).containsExactly("x");
    assertThat(finished).containsExactly("x");
  }

  @Test
  void messagesWithoutANameNeverReplaceEachOther() {
    add("x");
    add("x");
    assertThat(take(100)).containsExactly("x", "x");
  }

  @Test
  void pruningDropsTheMessagesThatWereSentMostOften() {
    add("sent");
    take(100);
    add("fresh");
    queue.prune(1);
    assertThat(finished).containsExactly("sent");
    assertThat(take(100)).containsExactly("fresh");
  }

  @Test
  void aCompletionMayQueueTheNextMessageAtOnce() {
    members = 0;
    queue.add("m", bytes("first"), false, () -> queue.add("m", bytes("second"), false, () -> {}));
    assertThat(take(100)).containsExactly("first");
    assertThat(take(100)).containsExactly("second");
  }

  @Test
  void aRoundTakesEachMessageOnce() {
    add("a");
    add("ccc");
    add("bb");
    TransmitRound round = TransmitRound.ofAll(++rounds);

    assertThat(texts(queue.take(round, 1, 4))).containsExactly("ccc");
    assertThat(texts(queue.take(round, 1, 5))).containsExactly("bb", "a");
    assertThat(queue.take(round, 1, 100)).isEmpty();
    assertThat(queue.size()).isEqualTo(3);
    assertThat(take(100)).as("the next round").containsExactly("ccc", "bb", "a");
  }

  @Test
  void aRoundAlsoTakesMessagesThatAreAddedMeanwhile() {
    add("a");
    TransmitRound round = TransmitRound.ofAll(++rounds);
    queue.take(round, 1, 100);
    add("b");

    assertThat(texts(queue.take(round, 1, 100))).containsExactly("b");
  }

  @Test
  void aMessageThatTheRoundHasTakenCanBeReplaced() {
    queue.add("m", bytes("old"), false, () -> finished.add("old"));
    TransmitRound round = TransmitRound.ofAll(++rounds);
    queue.take(round, 1, 100);
    queue.add("m", bytes("new"), false, () -> finished.add("new"));

    assertThat(finished).containsExactly("old");
    assertThat(texts(queue.take(round, 1, 100))).containsExactly("new");
    assertThat(queue.size()).isEqualTo(1);
    assertThat(take(100)).containsExactly("new");
  }

  @Test
  void aMessageThatTheRoundHasTakenCanBePruned() {
    add("a");
    queue.take(TransmitRound.ofAll(++rounds), 1, 100);
    queue.prune(0);

    assertThat(finished).containsExactly("a");
    assertThat(queue.size()).isZero();
  }

  @Test
  void aMessageThatTheReceiverAlreadyHasIsSentButDoesNotCount() {
    add("known");
    for (int i = 0; i < 10; i++) {
      assertThat(texts(queue.take(TransmitRound.ofAll(++rounds), 1, 100, message -> true)))
          .containsExactly("known");
    }
    assertThat(finished).isEmpty();

    for (int i = 0; i < 4; i++) {
      assertThat(take(100)).containsExactly("known");
    }
    assertThat(finished).containsExactly("known");
  }

  @Test
  void anEmptyNameIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> queue.add("", bytes("x"), false, () -> {}));
  }

  @Property(tries = 200)
  void everyMessageIsSentExactlyAsOftenAsRequiredAndNoPacketOverflows(
      @ForAll @Size(min = 1, max = 40) List<@IntRange(min = 1, max = 60) Integer> lengths,
      @ForAll @IntRange(min = 63, max = 200) int limit) {
    var all = new BroadcastQueue<byte[]>(() -> 4, message -> message.length);
    lengths.forEach(length -> all.add(new byte[length], () -> {}));
    var sent = new HashMap<byte[], Integer>();
    while (all.size() > 0) {
      List<byte[]> packet = all.take(TransmitRound.ofAll(++rounds), 3, limit);
      assertThat(packet).isNotEmpty();
      assertThat(new HashSet<>(packet)).as("once a packet").hasSameSizeAs(packet);
      assertThat(packet.stream().mapToInt(message -> message.length + 3).sum())
          .isLessThanOrEqualTo(limit);
      packet.forEach(message -> sent.merge(message, 1, Integer::sum));
    }
    assertThat(sent).hasSameSizeAs(lengths);
    assertThat(sent.values()).containsOnly(4);
  }

  private void add(String text) {
    queue.add(bytes(text), () -> finished.add(text));
  }

  private List<String> take(int limit) {
    return texts(queue.take(TransmitRound.ofAll(++rounds), 1, limit));
  }

  private List<String> eager(int maxTransmits) {
    return texts(queue.take(new TransmitRound(++rounds, maxTransmits), 1, 100));
  }

  private static List<String> texts(List<byte[]> messages) {
    return messages.stream().map(bytes -> new String(bytes, US_ASCII)).toList();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(US_ASCII);
  }
}
