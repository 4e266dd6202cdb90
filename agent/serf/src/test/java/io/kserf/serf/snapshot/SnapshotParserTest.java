package io.kserf.serf.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.swim.Address;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class SnapshotParserTest {
  private final List<String> log = new ArrayList<>();

  private RecoveredState replay(String content, boolean rejoinAfterLeave) {
    return replay(content.getBytes(UTF_8), rejoinAfterLeave);
  }

  private RecoveredState replay(byte[] content, boolean rejoinAfterLeave) {
    var snapshotParser =
        new SnapshotParser(
            rejoinAfterLeave, (level, message) -> log.add(level + " " + message.get()));
    snapshotParser.read(content, content.length);
    return snapshotParser.finish();
  }

  @Test
  void whatSerfWroteIsRecovered() {
    String content = RecordedFiles.read("snapshot-before-leave");

    RecoveredState recoveredState = replay(content, false);

    assertThat(recoveredState.alive())
        .containsExactly(entry("rpc-a", Address.ipv4(127, 0, 11, 1, 7946)));
    assertThat(recoveredState.clock()).isEqualTo(5);
    assertThat(recoveredState.eventClock()).isEqualTo(5);
    assertThat(recoveredState.queryClock()).isEqualTo(15);
    assertThat(recoveredState.size()).isEqualTo(content.length());
    assertThat(log).isEmpty();
  }

  @Test
  void aLeaveClearsAllRecordsBeforeIt() {
    RecoveredState recoveredState = replay(RecordedFiles.read("snapshot-after-leave"), false);

    assertThat(recoveredState.alive()).isEmpty();
    assertThat(recoveredState.clock()).as("recorded after the leave").isEqualTo(8);
    assertThat(recoveredState.eventClock()).isZero();
    assertThat(recoveredState.queryClock()).isZero();
    assertThat(log).isEmpty();
  }

  @Test
  void theLastIncarnationCountsAndALeaveDoesNotEndIt() {
    String content = "# kserf incarnation: 65\n# kserf incarnation: 97\nleave\n";

    assertThat(replay(content, false).incarnation()).isEqualTo(97);
    assertThat(replay(content, true).incarnation()).isEqualTo(97);
  }

  @Test
  void withRejoinARecordedLeaveIsIgnored() {
    RecoveredState recoveredState = replay(RecordedFiles.read("snapshot-after-leave"), true);

    assertThat(recoveredState.alive()).containsOnlyKeys("rpc-a");
    assertThat(recoveredState.clock()).isEqualTo(8);
    assertThat(recoveredState.eventClock()).isEqualTo(5);
    assertThat(recoveredState.queryClock()).isEqualTo(15);
    assertThat(log).containsExactly("INFO serf: Ignoring previous leave in snapshot");
  }

  @Test
  void whatWasRecordedAfterALeaveCounts() {
    RecoveredState recoveredState =
        replay("alive: old 10.0.0.1:1\nclock: 9\nleave\nalive: new 10.0.0.2:2\nclock: 3\n", false);

    assertThat(recoveredState.alive()).containsOnlyKeys("new");
    assertThat(recoveredState.clock()).isEqualTo(3);
  }

  @Test
  void anEmptySnapshotGivesAnEmptyState() {
    assertThat(replay("", false)).isEqualTo(RecoveredState.nothing());
  }

  @Test
  void theLastAddressOfAMemberCounts() {
    assertThat(replay("alive: a 10.0.0.1:1\nalive: a 10.0.0.2:2\n", false).alive())
        .containsExactly(entry("a", Address.ipv4(10, 0, 0, 2, 2)));
  }

  @Test
  void aLastLineWithoutAnEndIsIgnoredAndNotCounted() {
    RecoveredState recoveredState = replay("alive: a 10.0.0.1:1\nalive: tail 10.0.0.2:79", false);

    assertThat(recoveredState.alive()).containsOnlyKeys("a");
    assertThat(recoveredState.size()).isEqualTo("alive: a 10.0.0.1:1\n".length());
    assertThat(log).isEmpty();
  }

  @Test
  void aMalformedLineIsSkipped() {
    RecoveredState recoveredState =
        replay("clock: x\nalive: a 10.0.0.1:1\nbogus line\n\nalive: noaddr\nclock: 4\n", false);

    assertThat(recoveredState.alive()).containsOnlyKeys("a");
    assertThat(recoveredState.clock()).isEqualTo(4);
    assertThat(log)
        .containsExactly(
            "WARN serf: Failed to convert clock time: 'x' is not a number below 2^63",
            "WARN serf: Unrecognized snapshot line: bogus line",
            "WARN serf: Unrecognized snapshot line: ",
            "WARN serf: Failed to parse address: alive: noaddr");
  }

  @Test
  void aFileThatIsNoSnapshotDoesNotFillTheLog() {
    replay("#!/bin/sh\n" + "echo hello\n".repeat(1_000), false);

    assertThat(log)
        .hasSize(SnapshotParser.MAX_WARNINGS + 1)
        .endsWith("WARN serf: Skipped 990 more malformed lines in the snapshot");
  }

  @Test
  void aLineThatIsTooLongIsSkipped() {
    String endless = "alive: " + "x".repeat(SnapshotParser.MAX_LINE_BYTES) + " 10.0.0.1:1\n";

    RecoveredState recoveredState = replay(endless + "clock: 2\n", false);

    assertThat(recoveredState.alive()).isEmpty();
    assertThat(recoveredState.clock()).isEqualTo(2);
    assertThat(recoveredState.size()).isEqualTo(endless.length() + "clock: 2\n".length());
    assertThat(log)
        .containsExactly("WARN serf: Unrecognized snapshot line: it is longer than 65536 bytes");
  }

  @Property
  void itDoesNotMatterHowTheBytesArrive(@ForAll @IntRange(min = 1, max = 700) int chunk) {
    byte[] content = RecordedFiles.read("snapshot-before-leave").getBytes(UTF_8);
    var snapshotParser = new SnapshotParser(false, (level, message) -> {});

    for (int from = 0; from < content.length; from += chunk) {
      byte[] part = java.util.Arrays.copyOfRange(content, from, from + chunk);
      snapshotParser.read(part, Math.min(chunk, content.length - from));
    }

    assertThat(snapshotParser.finish()).isEqualTo(replay(content, false));
  }

  @Property
  void noBytesMakeItFail(@ForAll byte[] content) {
    assertThat(replay(content, false).size()).isLessThanOrEqualTo(content.length);
  }
}
