package io.kserf.serf.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.msgpack.GoString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotRecordTest {
  private static final Address WEB1 = Address.ipv4(10, 0, 0, 1, 7946);

  private final List<String> warnings = new ArrayList<>();

  private RecoveredState parse(String lines) {
    var parser = new SnapshotParser(false, (_, message) -> warnings.add(message.get()));
    byte[] bytes = GoString.encode(lines);
    parser.read(bytes, bytes.length);
    return parser.finish();
  }

  private void assertNoEffect(String line) {
    assertThat(parse(line + "\n"))
        .usingRecursiveComparison()
        .ignoringFields("size")
        .isEqualTo(RecoveredState.nothing());
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot-before-leave", "snapshot-after-leave"})
  void whatSerfWroteIsReadAndWrittenToTheSameBytes(String name) {
    String content = RecordedFiles.read(name);

    for (String line : content.lines().toList()) {
      SnapshotRecord kind = SnapshotRecord.of(line);
      assertThat(kind).isNotIn(null, SnapshotRecord.COMMENT);
      assertThat(kind.line(line.substring(kind.prefix.length()))).isEqualTo(line + "\n");
    }
    assertThat(parse(content).size()).isEqualTo(content.length());
    assertThat(warnings).isEmpty();
  }

  @Test
  void eachRecordHasItsLine() {
    assertThat(SnapshotRecord.ALIVE.line("web1 " + WEB1)).isEqualTo("alive: web1 10.0.0.1:7946\n");
    assertThat(SnapshotRecord.NOT_ALIVE.line("web1")).isEqualTo("not-alive: web1\n");
    assertThat(SnapshotRecord.CLOCK.line(7)).isEqualTo("clock: 7\n");
    assertThat(SnapshotRecord.EVENT_CLOCK.line(8)).isEqualTo("event-clock: 8\n");
    assertThat(SnapshotRecord.QUERY_CLOCK.line(9)).isEqualTo("query-clock: 9\n");
    assertThat(SnapshotRecord.LEAVE.line("")).isEqualTo("leave\n");
    assertThat(SnapshotRecord.INCARNATION.line(65)).isEqualTo("# kserf incarnation: 65\n");
  }

  @Test
  void theLastSpaceSeparatesTheNameFromTheAddress() {
    String alive = "alive: my web server 10.0.0.1:7946\n";

    assertThat(parse(alive + "not-alive: my web server \n").alive())
        .isEqualTo(Map.of("my web server", WEB1));
    assertThat(parse(alive + "not-alive: my web server\n").alive()).isEmpty();
  }

  @Test
  void ipv6AddressesAreInBrackets() {
    byte[] ip = new byte[16];
    ip[0] = (byte) 0xfd;
    ip[15] = 1;
    Address address = Address.of(ip, 7946);

    assertThat(SnapshotRecord.ALIVE.line("six " + address))
        .isEqualTo("alive: six [fd00::1]:7946\n");
    assertThat(parse("alive: six [fd00::1]:7946\n").alive()).containsEntry("six", address);
  }

  @ParameterizedTest
  @ValueSource(strings = {"# a comment", "#", "coordinate: {\"Vec\":[0,0]}"})
  void commentsAndTheCoordinatesOfOldVersionsHaveNoEffect(String line) {
    assertNoEffect(line);
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      ignoreLeadingAndTrailingWhitespace = false,
      value = {
        "alive: web1|Failed to parse address: alive: web1",
        "alive: web1 web1.example.com:7946|Failed to parse address: 'web1.example.com:7946' is not",
        "alive: web1 10.0.0.1|Failed to parse address: '10.0.0.1' is not an IP address with a port",
        "alive:web1 10.0.0.1:7946|Unrecognized snapshot line: alive:web1 10.0.0.1:7946",
        "clock: x|Failed to convert clock time: 'x' is not a number",
        "clock: |Failed to convert clock time: '' is not a number",
        "clock: -1|Failed to convert clock time: '-1' is not a number",
        "clock: +1|Failed to convert clock time: '+1' is not a number",
        "event-clock: 1 |Failed to convert clock time: '1 ' is not a number",
        "query-clock: 9223372036854775808|Failed to convert clock time: '9223372036854775808' is",
        "leave |Unrecognized snapshot line: leave ",
        "Leave|Unrecognized snapshot line: Leave",
      })
  void aMalformedLineIsRefusedWithTheMessageOfSerf(String line, String message) {
    assertNoEffect(line);
    assertThat(warnings).singleElement().asString().startsWith("serf: " + message);
  }

  @Property
  void incarnationsComeOutAsTheyWentIn(@ForAll @LongRange(min = 0, max = 0xffff_ffffL) long n) {
    assertThat(parse(SnapshotRecord.INCARNATION.line(n)).incarnation()).isEqualTo(n);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "-1", "4294967296", "99999999999999999999", "1 "})
  void anInvalidIncarnationIsAComment(String number) {
    assertNoEffect("# kserf incarnation: " + number);
    assertThat(warnings).isEmpty();
  }

  @Property
  void membersComeOutAsTheyWentIn(
      @ForAll String text, @ForAll @Size(4) byte[] ip, @ForAll @IntRange(max = 65535) int port) {
    String name = text.replace('\n', ' ');
    Address address = Address.of(ip, port);
    String alive = SnapshotRecord.ALIVE.line(name + " " + address);

    assertThat(parse(alive).alive()).isEqualTo(Map.of(name, address));
    assertThat(parse(alive + SnapshotRecord.NOT_ALIVE.line(name)).alive()).isEmpty();
  }

  @Property
  void timesComeOutAsTheyWentIn(@ForAll @LongRange(min = 0, max = Long.MAX_VALUE) long time) {
    assertThat(parse(SnapshotRecord.CLOCK.line(time)).clock()).isEqualTo(time);
  }

  @Test
  void aNameThatIsNoTextKeepsItsBytes() {
    byte[] bytes = {'n', (byte) 0xff, (byte) 0xc3};
    String name = GoString.decode(bytes, 0, bytes.length);

    String recovered =
        parse(SnapshotRecord.ALIVE.line(name + " " + WEB1)).alive().firstEntry().getKey();

    assertThat(GoString.encode(recovered)).isEqualTo(bytes);
  }

  @Test
  void aNameWithALineBreakCannotBeRecorded() {
    assertThat(SnapshotRecord.isRecordable("web 1")).isTrue();
    assertThat(SnapshotRecord.isRecordable("web1 10.0.0.1:7946\nleave")).isFalse();
  }
}
